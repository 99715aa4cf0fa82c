package dev.ordinal.testkit.network;

import dev.ordinal.manager.http.RequestHandlers;
import dev.ordinal.manager.http.SignedRequest;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * The JDK's HTTP client on an {@link Uplink}. Requests have a timeout, and their body in memory.
 */
final class SimulatedHttpClient extends HttpClient {

  private static final HttpHeaders NO_HEADERS = HttpHeaders.of(Map.of(), (_, _) -> true);

  private final Uplink uplink;
  private final SimulatedProcess process;

  SimulatedHttpClient(Uplink uplink, SimulatedProcess process) {
    this.uplink = uplink;
    this.process = process;
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<T>> response = sendAsync(request, handler);
    process.await(response);
    if (response.isCompletedExceptionally()
        && response.exceptionNow() instanceof IOException failure) {
      throw failure;
    }
    return response.join();
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    Body body = new Body(new ByteArrayOutputStream());
    request.bodyPublisher().ifPresent(publisher -> publisher.subscribe(body));
    SignedRequest sent =
        SimulatedNetwork.received(
            request.method(), request.uri(), request.headers().map(), body.text());
    CompletableFuture<HttpResponse<T>> response = new CompletableFuture<>();
    uplink.open(
        process,
        request.uri(),
        request.timeout().orElseThrow(),
        response,
        server -> {
          RequestHandlers.Reply reply = server.handlers().answer(sent);
          if (uplink.takeLoss()) {
            uplink.reset(process, response);
          } else {
            uplink.send(process, () -> response.complete(read(request, reply, handler)));
          }
        });
    return response;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, HttpResponse.PushPromiseHandler<T> pushes) {
    return sendAsync(request, handler);
  }

  private static <T> HttpResponse<T> read(
      HttpRequest request, RequestHandlers.Reply reply, BodyHandler<T> handler) {
    BodySubscriber<T> reader =
        handler.apply(new Head(reply.status(), NO_HEADERS, Version.HTTP_1_1));
    reader.onSubscribe(new AllAtOnce());
    reader.onNext(List.of(ByteBuffer.wrap(reply.body().getBytes(StandardCharsets.UTF_8))));
    reader.onComplete();
    return new Response<>(
        request, reply.status(), reader.getBody().toCompletableFuture().resultNow());
  }

  @Override
  public WebSocket.Builder newWebSocketBuilder() {
    return new Handshake(uplink, process);
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return Optional.empty();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return Optional.empty();
  }

  @Override
  public Redirect followRedirects() {
    return Redirect.NEVER;
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return Optional.empty();
  }

  @Override
  public SSLContext sslContext() {
    throw new UnsupportedOperationException("the simulated network has no TLS");
  }

  @Override
  public SSLParameters sslParameters() {
    return new SSLParameters();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return Optional.empty();
  }

  @Override
  public Version version() {
    return Version.HTTP_1_1;
  }

  @Override
  public Optional<Executor> executor() {
    return Optional.of(process);
  }

  private record Head(int statusCode, HttpHeaders headers, Version version)
      implements HttpResponse.ResponseInfo {}

  private record Response<T>(HttpRequest request, int statusCode, T body)
      implements HttpResponse<T> {
    @Override
    public Optional<HttpResponse<T>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public HttpHeaders headers() {
      return NO_HEADERS;
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public Version version() {
      return Version.HTTP_1_1;
    }
  }

  private record AllAtOnce() implements Flow.Subscription {
    @Override
    public void request(long items) {}

    @Override
    public void cancel() {}
  }

  private record Body(ByteArrayOutputStream bytes) implements Flow.Subscriber<ByteBuffer> {
    String text() {
      return bytes.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(ByteBuffer part) {
      byte[] copy = new byte[part.remaining()];
      part.get(copy);
      bytes.writeBytes(copy);
    }

    @Override
    public void onError(Throwable failure) {
      throw new IllegalStateException("the body of a request cannot be read", failure);
    }

    @Override
    public void onComplete() {}
  }
}
