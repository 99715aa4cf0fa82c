package dev.ordinal.manager.webhooks;

import com.google.common.hash.Hashing;
import dev.ordinal.manager.model.EventFormat;
import dev.ordinal.manager.model.Webhook;
import io.netty.handler.codec.http.HttpStatusClass;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Posts events to the addresses of webhooks. As untrusted users may choose these, it follows no
 * redirects and reveals only the status of an answer.
 */
final class WebhookSender implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .followRedirects(HttpClient.Redirect.NEVER)
          .build();

  /**
   * Sends a batch and waits for the answer. Returns why it was not acknowledged; empty if it was.
   */
  Optional<String> post(Webhook webhook, Batch batch) throws InterruptedException {
    CompletableFuture<HttpResponse<Void>> answer =
        http.sendAsync(request(webhook, batch.body()), HttpResponse.BodyHandlers.discarding());
    try {
      int status = answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS).statusCode();
      return HttpStatusClass.SUCCESS.contains(status)
          ? Optional.empty()
          : Optional.of("it answers with status " + status);
    } catch (TimeoutException e) {
      return Optional.of("no answer within %d s".formatted(PATIENCE.toSeconds()));
    } catch (ExecutionException e) {
      return Optional.of("it cannot be reached: " + e.getCause());
    } finally {
      boolean _ = answer.cancel(true);
    }
  }

  private static HttpRequest request(Webhook webhook, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(webhook.url()))
            .header("Content-Type", contentType(webhook.format()))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    String secret = webhook.secret();
    if (secret != null) {
      var hmac = Hashing.hmacSha256(secret.getBytes(StandardCharsets.UTF_8));
      request.header(
          "X-Hub-Signature-256", "sha256=" + hmac.hashString(body, StandardCharsets.UTF_8));
    }
    return request.build();
  }

  private static String contentType(EventFormat format) {
    return switch (format) {
      case CLOUDWATCH -> "application/json";
      case CLOUDEVENTS -> "application/cloudevents-batch+json";
    };
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
