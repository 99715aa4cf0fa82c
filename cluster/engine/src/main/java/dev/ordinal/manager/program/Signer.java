package dev.ordinal.manager.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/**
 * Signs requests to a cluster manager as the SDKs of AWS do (Signature Version 4).
 *
 * @param tokenFile if it is set, each request has the token in this file in place of a signature
 */
public record Signer(String accessKey, String secret, String region, @Nullable Path tokenFile) {
  public Signer(String accessKey, String secret, String region) {
    this(accessKey, secret, region, null);
  }

  /** Returns the signer of a task that has a role. */
  public static Signer ofToken(Path file) {
    return new Signer("", "", "", file);
  }

  /** Passes the headers that sign a GET to {@code header}. Works for websockets too. */
  public void sign(URI uri, BiConsumer<String, String> header) {
    URI handshake = URI.create(uri.toString().replaceFirst("^ws", "http"));
    sign(SdkHttpMethod.GET, handshake, "", header);
  }

  /** The same for a POST. */
  public void sign(URI uri, String body, BiConsumer<String, String> header) {
    sign(SdkHttpMethod.POST, uri, body, header);
  }

  private void sign(SdkHttpMethod method, URI uri, String body, BiConsumer<String, String> header) {
    if (tokenFile != null) {
      header.accept("Authorization", "Bearer " + token(tokenFile));
      return;
    }
    SignedRequest signed =
        AwsV4HttpSigner.create()
            .sign(request ->
                request
                    .identity(AwsCredentialsIdentity.create(accessKey, secret))
                    .request(SdkHttpRequest.builder().method(method).uri(uri).build())
                    .payload(ContentStreamProvider.fromUtf8String(body))
                    .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "ecs")
                    .putProperty(AwsV4HttpSigner.REGION_NAME, region));
    signed.request().headers().entrySet().stream()
        .filter(each -> !each.getKey().equalsIgnoreCase("Host"))
        .map(each -> Map.entry(each.getKey(), each.getValue().getFirst()))
        .forEach(each -> header.accept(each.getKey(), each.getValue()));
  }

  private static String token(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read the token in " + file, unreadable);
    }
  }
}
