package dev.ordinal.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Stream;

/** The HTTP client of tests. A request that gets no answer throws {@link UncheckedIOException}. */
public final class Http implements AutoCloseable {
  private final HttpClient client;

  public Http() {
    this(HttpClient.newBuilder());
  }

  /** Makes a client with other settings, such as a TLS context or a proxy. */
  public Http(HttpClient.Builder settings) {
    this.client = settings.build();
  }

  /** Returns the body of a page, over a new connection. The status must be 200. */
  public static String get(String url) {
    try (Http http = new Http()) {
      HttpResponse<String> response = http.send(HttpRequest.newBuilder(URI.create(url)).build());
      assertThat(response.statusCode()).as("GET %s: %s", url, response.body()).isEqualTo(200);
      return response.body();
    }
  }

  /** Returns a JSON body. Single quotes in {@code text} stand for double ones. */
  public static HttpRequest.BodyPublisher json(String text) {
    return HttpRequest.BodyPublishers.ofString(text.replace('\'', '"'));
  }

  /** Calls an operation by the JSON protocol of AWS, with a body as for {@link #json}. */
  public HttpResponse<String> callAws(URI endpoint, String target, String body) {
    return send(
        HttpRequest.newBuilder(endpoint)
            .header("X-Amz-Target", target)
            .header("Content-Type", "application/x-amz-json-1.1")
            .POST(json(body))
            .build());
  }

  public HttpResponse<String> send(HttpRequest request) {
    return exchange(request, HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the lines as they arrive. Closing the body ends the request. */
  public HttpResponse<Stream<String>> stream(HttpRequest request) {
    return exchange(request, HttpResponse.BodyHandlers.ofLines());
  }

  /** Returns the JDK's client, for websockets and for the code under test. */
  public HttpClient client() {
    return client;
  }

  private <T> HttpResponse<T> exchange(HttpRequest request, HttpResponse.BodyHandler<T> body) {
    try {
      return client.send(request, body);
    } catch (IOException e) {
      throw new UncheckedIOException(request + " was not answered", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(request + " was interrupted", e);
    }
  }

  /** Breaks all connections, and waits for no request. */
  @Override
  public void close() {
    client.shutdownNow();
  }
}
