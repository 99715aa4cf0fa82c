package dev.ordinal.manager.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** With the worked example of the AWS documentation, "Signature Version 4 signing process". */
class SignaturesTest {
  private static final Instant SIGNED = Instant.parse("2015-08-30T12:36:00Z");
  private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";
  private static final String AUTHORIZATION =
      "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/us-east-1/iam/aws4_request,"
          + " SignedHeaders=content-type;host;x-amz-date,"
          + " Signature=5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7";

  private static SignedRequest request(String uri, String authorization) {
    Map<String, List<String>> headers = new TreeMap<>();
    headers.put("host", List.of("iam.amazonaws.com"));
    headers.put("x-amz-date", List.of("20150830T123600Z"));
    headers.put("content-type", List.of("application/x-www-form-urlencoded; charset=utf-8"));
    if (!authorization.isEmpty()) {
      headers.put("authorization", List.of(authorization));
    }
    return new SignedRequest("GET", uri, headers, "");
  }

  private static Signatures at(Instant now) {
    return new Signatures(Map.of("AKIDEXAMPLE", SECRET), InstantSource.fixed(now));
  }

  @Test
  void aRequestThatSomebodyKnownHasSignedIsLetIn() {
    assertThatCode(
            () -> at(SIGNED).check(request("/?Action=ListUsers&Version=2010-05-08", AUTHORIZATION)))
        .doesNotThrowAnyException();
    assertThatCode(
            () -> at(SIGNED).check(request("/?Version=2010-05-08&Action=ListUsers", AUTHORIZATION)))
        .as("the order of parameters does not count")
        .doesNotThrowAnyException();
  }

  @Test
  void anythingElseIsRefusedByTheNameThatClientsKnow() {
    String uri = "/?Action=ListUsers&Version=2010-05-08";
    Signatures signatures = at(SIGNED);
    assertRefused(signatures, request(uri, ""), EcsException.Kind.MISSING_AUTHENTICATION_TOKEN);
    assertRefused(signatures, request(uri, "Basic x"), EcsException.Kind.INCOMPLETE_SIGNATURE);
    assertRefused(
        signatures,
        request(uri, AUTHORIZATION.replace("AKID", "AKIX")),
        EcsException.Kind.UNRECOGNIZED_CLIENT);
    assertRefused(
        signatures,
        request("/?Action=DeleteUser&Version=2010-05-08", AUTHORIZATION),
        EcsException.Kind.INVALID_SIGNATURE);
    assertRefused(
        at(SIGNED.plus(Duration.ofMinutes(16))),
        request(uri, AUTHORIZATION),
        EcsException.Kind.INVALID_SIGNATURE);
  }

  @Test
  void aSignatureCoversTheHostAndItsOwnDay() {
    String uri = "/?Action=ListUsers&Version=2010-05-08";
    assertThatThrownBy(() -> at(SIGNED).check(request(uri, AUTHORIZATION.replace("host;", ""))))
        .hasMessage("The header Host must be signed.");
    assertThatThrownBy(() -> at(SIGNED).check(request(uri, AUTHORIZATION.replace("0830", "0829"))))
        .hasMessageContaining("20150829 of the credential scope");
  }

  private static void assertRefused(
      Signatures signatures, SignedRequest request, EcsException.Kind kind) {
    assertThatThrownBy(() -> signatures.check(request))
        .isInstanceOfSatisfying(
            EcsException.class, refusal -> assertThat(refusal.kind()).isEqualTo(kind));
  }
}
