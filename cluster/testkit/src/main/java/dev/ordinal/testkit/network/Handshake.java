package dev.ordinal.testkit.network;

import dev.ordinal.manager.http.SignedRequest;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.net.URI;
import java.net.http.WebSocket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Opens the websocket of an agent. */
final class Handshake implements WebSocket.Builder {

  private final Uplink uplink;
  private final SimulatedProcess agent;
  private final Map<String, List<String>> headers = new TreeMap<>();
  private Duration timeout = ChronoUnit.FOREVER.getDuration();

  Handshake(Uplink uplink, SimulatedProcess agent) {
    this.uplink = uplink;
    this.agent = agent;
  }

  @Override
  public WebSocket.Builder header(String name, String value) {
    headers.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    return this;
  }

  @Override
  public WebSocket.Builder connectTimeout(Duration time) {
    timeout = time;
    return this;
  }

  @Override
  public WebSocket.Builder subprotocols(String first, String... others) {
    throw new UnsupportedOperationException("managers know no subprotocols");
  }

  @Override
  public CompletableFuture<WebSocket> buildAsync(URI uri, WebSocket.Listener listener) {
    SignedRequest request = SimulatedNetwork.received("GET", uri, headers, "");
    CompletableFuture<WebSocket> opened = new CompletableFuture<>();
    uplink.open(
        agent,
        uri,
        timeout,
        opened,
        server -> {
          try {
            var sessions = server.handlers().admitAgent(request);
            new SimulatedSocket(uplink, agent, listener, server).accept(sessions, opened);
          } catch (EcsException refused) {
            uplink.reset(agent, opened);
          }
        });
    return opened;
  }
}
