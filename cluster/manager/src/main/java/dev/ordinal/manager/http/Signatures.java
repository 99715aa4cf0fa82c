package dev.ordinal.manager.http;

import static java.util.stream.Collectors.joining;

import com.google.common.hash.Hashing;
import dev.ordinal.manager.model.EcsException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the signatures of requests: AWS Signature Version 4 ("Create a signed AWS API request" in
 * the IAM user guide).
 */
final class Signatures {
  private static final String ALGORITHM = "AWS4-HMAC-SHA256";
  private static final Pattern AUTHORIZATION =
      Pattern.compile(
          ALGORITHM
              + " Credential=([^/]+)/((\\d{8})/([^/]+)/([^/]+)/aws4_request),\\s*"
              + "SignedHeaders=([^,]+),\\s*Signature=([0-9a-f]{64})");
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'");
  private static final Duration SKEW_MAX = Duration.ofMinutes(15);

  private final Map<String, String> secrets;
  private final InstantSource clock;

  /**
   * @param secrets by access key ID
   */
  Signatures(Map<String, String> secrets, InstantSource clock) {
    this.secrets = Map.copyOf(secrets);
    this.clock = clock;
  }

  /**
   * Answers the ID of the access key that {@code request} is signed with. Throws {@link
   * EcsException} unless it has a recent signature with a known key.
   */
  String check(SignedRequest request) {
    String authorization = request.header("authorization");
    if (authorization.isEmpty()) {
      throw new EcsException(
          EcsException.Kind.MISSING_AUTHENTICATION_TOKEN, "Missing Authentication Token");
    }
    Matcher parts = AUTHORIZATION.matcher(authorization);
    if (!parts.matches()) {
      throw new EcsException(
          EcsException.Kind.INCOMPLETE_SIGNATURE,
          "The Authorization header is none of %s.",
          ALGORITHM);
    }
    String secret = secrets.get(parts.group(1));
    if (secret == null) {
      throw new EcsException(
          EcsException.Kind.UNRECOGNIZED_CLIENT,
          "The security token included in the request is invalid.");
    }
    String time = request.header("x-amz-date");
    checkTime(time);
    if (!time.startsWith(parts.group(3))) {
      throw new EcsException(
          EcsException.Kind.INVALID_SIGNATURE,
          "The date %s of the credential scope is not that of X-Amz-Date, %s.",
          parts.group(3),
          time);
    } else if (!List.of(parts.group(6).split(";")).contains("host")) {
      throw new EcsException(
          EcsException.Kind.INCOMPLETE_SIGNATURE, "The header Host must be signed.");
    }
    String toSign =
        String.join(
            "\n", ALGORITHM, time, parts.group(2), sha256(canonical(request, parts.group(6))));
    byte[] key = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
    for (String part :
        List.of(parts.group(3), parts.group(4), parts.group(5), "aws4_request", toSign)) {
      key = Hashing.hmacSha256(key).hashString(part, StandardCharsets.UTF_8).asBytes();
    }
    if (!MessageDigest.isEqual(key, HexFormat.of().parseHex(parts.group(7)))) {
      throw new EcsException(
          EcsException.Kind.INVALID_SIGNATURE,
          "The request signature we calculated does not match the signature you provided. Check"
              + " your AWS Secret Access Key and signing method.");
    }
    return parts.group(1);
  }

  /** The service that {@code request} claims to be signed for; empty if it has no signature. */
  static String service(SignedRequest request) {
    Matcher parts = AUTHORIZATION.matcher(request.header("authorization"));
    return parts.matches() ? parts.group(5) : "";
  }

  private void checkTime(String text) {
    Instant signed;
    try {
      signed = LocalDateTime.parse(text, TIME).toInstant(ZoneOffset.UTC);
    } catch (DateTimeException e) {
      throw new EcsException(
          EcsException.Kind.INCOMPLETE_SIGNATURE, "X-Amz-Date is no time: '%s'.", text);
    }
    if (Duration.between(signed, clock.instant()).abs().compareTo(SKEW_MAX) > 0) {
      throw new EcsException(
          EcsException.Kind.INVALID_SIGNATURE,
          "Signature expired: %s is more than %d minutes from %s.",
          text,
          SKEW_MAX.toMinutes(),
          clock.instant());
    }
  }

  private static String canonical(SignedRequest request, String signedHeaders) {
    String[] uri = request.uri().split("\\?", 2);
    String headers =
        Arrays.stream(signedHeaders.split(";"))
            .map(name -> name + ":" + value(request, name) + "\n")
            .collect(joining());
    return String.join(
        "\n",
        request.method(),
        uri[0].replace("%", "%25"), // The path is encoded twice.
        uri.length < 2 ? "" : query(uri[1]),
        headers,
        signedHeaders,
        sha256(request.body()));
  }

  private static String value(SignedRequest request, String name) {
    return request.headers().getOrDefault(name, List.of()).stream()
        .map(value -> value.strip().replaceAll(" +", " "))
        .collect(joining(","));
  }

  private static String query(String text) {
    return Arrays.stream(text.split("&"))
        .map(parameter -> parameter.split("=", 2))
        .map(pair -> encoded(pair[0]) + "=" + (pair.length < 2 ? "" : encoded(pair[1])))
        .sorted()
        .collect(joining("&"));
  }

  /** Encodes a part of a URL in the one canonical way. */
  private static String encoded(String text) {
    return URLEncoder.encode(
            URLDecoder.decode(text, StandardCharsets.UTF_8), StandardCharsets.UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
  }

  private static String sha256(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
  }
}
