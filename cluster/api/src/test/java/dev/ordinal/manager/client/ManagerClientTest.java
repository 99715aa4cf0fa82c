package dev.ordinal.manager.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ManagerClientTest {

  @Test
  void aManagerThatDoesNotServeIsAskedOnlyOnce() throws Exception {
    try (Door broken = new Door(503);
        Door sound = new Door(200);
        HttpClient http = HttpClient.newHttpClient()) {
      ManagerClient calls = new ManagerClient(http, List.of(broken.address(), sound.address()));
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
      ManagerClient calls = new ManagerClient(http, List.of(proxy.address(), sound.address()));
      assertThat(calls.call("ListClusters", Map.of()).isObject()).isTrue();
      assertThat(proxy.calls).hasValue(1);
    }
  }

  @Test
  void aPersonsCallTriesEachManagerOnceAndNamesEveryFailure() throws Exception {
    try (Door broken = new Door(500, "{\"message\": \"no store\"}");
        Door proxy = new Door(502, "Bad gateway");
        HttpClient http = HttpClient.newHttpClient()) {
      ManagerClient client = new ManagerClient(http, List.of(broken.address(), proxy.address()));

      assertThatThrownBy(() -> client.callOrFail("ListClusters", Map.of(), Object.class))
          .hasMessageContaining("%s: no store", broken.address())
          .hasMessageContaining("%s: its answer is not that of", proxy.address());
      assertThat(broken.calls).hasValue(1);
      assertThat(proxy.calls).hasValue(1);
    }
  }

  @Test
  void aRefusalIsNotRetried() throws Exception {
    String error = "{\"__type\": \"UnknownOperationException\", \"message\": \"no\"}";
    try (Door old = new Door(400, error);
        Door sound = new Door(200);
        HttpClient http = HttpClient.newHttpClient()) {
      ManagerClient client = new ManagerClient(http, List.of(old.address(), sound.address()));

      assertThatThrownBy(() -> client.call("Why", Map.of()))
          .hasMessage("UnknownOperationException: no");
      assertThatThrownBy(() -> client.callOrFail("Why", Map.of(), Object.class))
          .hasMessageEndingWith("has no operation Why; upgrade that manager");
      assertThat(client.send("Why", "{}", Duration.ofMinutes(1)).body()).isEqualTo(error);
      assertThat(sound.calls).hasValue(0);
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
