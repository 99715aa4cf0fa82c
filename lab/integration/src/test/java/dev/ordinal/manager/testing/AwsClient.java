package dev.ordinal.manager.testing;

import dev.ordinal.manager.cloudwatch.CloudWatchLogs;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Calls the services beside ECS, each in its protocol. */
public record AwsClient(Http http, int port, String key, String secret) {
  /**
   * Returns the body of the answer.
   *
   * @param name such as {@code ec2:DescribeVpcs}
   * @param parameters JSON in which ' may stand for ", or else a form
   */
  public String call(String name, String parameters) {
    String[] parts = name.split(":", 2);
    URI uri = URI.create("http://127.0.0.1:" + port + "/");
    boolean isJson = parameters.startsWith("{");
    String body = isJson ? parameters.replace('\'', '"') : "Action=" + parts[1] + "&" + parameters;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body));
    if (isJson) {
      request.header(
          "X-Amz-Target", (parts[0].equals("logs") ? CloudWatchLogs.TARGET : "Any.") + parts[1]);
    } else {
      request.header("Content-Type", "application/x-www-form-urlencoded");
    }
    sign(request, parts[0], body);
    return http.send(request.build()).body();
  }

  /** Adds the headers of a signature for this service. */
  public void sign(HttpRequest.Builder request, String service, String body) {
    HttpRequest plain = request.build();
    AwsV4HttpSigner.create()
        .sign(signing ->
            signing
                .identity(AwsCredentialsIdentity.create(key, secret))
                .request(
                    SdkHttpRequest.builder()
                        .method(SdkHttpMethod.fromValue(plain.method()))
                        .uri(plain.uri())
                        .build())
                .payload(ContentStreamProvider.fromUtf8String(body))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1"))
        .request()
        .forEachHeader((header, values) -> {
          if (!header.equals("Host")) {
            request.header(header, values.getFirst());
          }
        });
  }
}
