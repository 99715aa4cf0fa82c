package dev.ordinal.manager.testing;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/** Somebody whom events are posted to. It takes those that are signed, unless it is told not to. */
public final class Receiver implements AutoCloseable {
  public static final String SECRET = "known to both";

  private final HttpServer server;
  private final List<JsonNode> events = new CopyOnWriteArrayList<>();
  private final AtomicInteger refused = new AtomicInteger();
  private volatile boolean away;

  private Receiver(HttpServer server) {
    this.server = server;
  }

  public static Receiver start() {
    try {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      Receiver receiver = new Receiver(server);
      server.createContext("/", receiver::answer);
      server.start();
      return receiver;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      if (away || !isSigned(exchange, body)) {
        exchange.sendResponseHeaders(503, -1);
        refused.incrementAndGet();
      } else {
        EcsClient.json(body).forEach(events::add);
        exchange.sendResponseHeaders(204, -1);
      }
    }
  }

  private static boolean isSigned(HttpExchange exchange, String body) {
    byte[] signature =
        Hashing.hmacSha256(SECRET.getBytes(StandardCharsets.UTF_8))
            .hashString(body, StandardCharsets.UTF_8)
            .asBytes();
    return ("sha256=" + HexFormat.of().formatHex(signature))
        .equals(exchange.getRequestHeaders().getFirst("X-Hub-Signature-256"));
  }

  /** Refuses everything from now on, or takes it again. */
  public void setAway(boolean refuses) {
    away = refuses;
  }

  public int refused() {
    return refused.get();
  }

  /** What it took, in the order it came. */
  public List<JsonNode> events() {
    return List.copyOf(events);
  }

  public String url() {
    return "http://127.0.0.1:%d/events".formatted(server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
