package dev.ordinal.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ManagerCallsTest {

  @Test
  void aManagerThatDoesNotServeIsAskedOnlyOnce() throws Exception {
    try (Door broken = new Door(503);
        Door sound = new Door(200);
        HttpClient http = HttpClient.newHttpClient()) {
      ManagerCalls calls = new ManagerCalls(http, List.of(broken.address(), sound.address()));
      for (int i = 0; i < 3; i++) {
        assertThat(calls.call("ListClusters", Map.of()).isObject()).isTrue();
      }
      assertThat(broken.calls).hasValue(1);
      assertThat(sound.calls).hasValue(3);
    }
  }

  @Test
  void whoeverAnswersWithoutJsonIsNotTheManager() throws Exception {
    try (Door proxy = new Door(408, "The request came too slowly.");
        Door sound = new Door(200);
        HttpClient http = HttpClient.newHttpClient()) {
      ManagerCalls calls = new ManagerCalls(http, List.of(proxy.address(), sound.address()));
      assertThat(calls.call("ListClusters", Map.of()).isObject()).isTrue();
      assertThat(proxy.calls).hasValue(1);
    }
  }

  /** Answers each call with the same code. */
  private static final class Door implements AutoCloseable {
    private final HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    private final AtomicInteger calls = new AtomicInteger();

    Door(int code) throws IOException {
      this(code, "{}");
    }

    Door(int code, String text) throws IOException {
      server.createContext(
          "/",
          exchange -> {
            calls.incrementAndGet();
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(code, body.length);
            try (var out = exchange.getResponseBody()) {
              out.write(body);
            }
          });
      server.start();
    }

    URI address() {
      return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
      server.stop(0);
    }
  }
}
