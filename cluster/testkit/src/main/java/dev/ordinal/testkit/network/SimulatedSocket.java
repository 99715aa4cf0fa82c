package dev.ordinal.testkit.network;

import dev.ordinal.manager.agents.AgentLink;
import dev.ordinal.manager.agents.AgentSession;
import dev.ordinal.testkit.loop.SimulatedProcess;
import dev.ordinal.testkit.loop.Timer;
import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The websocket between an agent and a manager. It carries tasks, but no logs and no shells. */
final class SimulatedSocket implements WebSocket {

  private final Uplink uplink;
  private final SimulatedProcess agent;
  private final Listener listener;
  private final SimulatedNetwork.Server server;
  private final ManagerEnd manager = new ManagerEnd();
  private boolean isAborted;

  SimulatedSocket(
      Uplink uplink, SimulatedProcess agent, Listener listener, SimulatedNetwork.Server server) {
    this.uplink = uplink;
    this.agent = agent;
    this.listener = listener;
    this.server = server;
  }

  /** Answers the handshake, and starts the session. */
  void accept(Function<AgentLink, AgentSession> sessions, CompletableFuture<WebSocket> opened) {
    toAgent(() -> {
      if (opened.complete(this)) {
        listener.onOpen(this);
      } else {
        abort();
      }
    });
    server.resets().add(manager.reset);
    manager.heard();
    manager.session = sessions.apply(manager);
  }

  private void toAgent(Runnable arrival) {
    uplink.send(
        agent,
        () -> {
          if (!isAborted) {
            arrival.run();
          }
        });
  }

  private void toManager(Runnable arrival) {
    uplink.send(
        server.process(),
        () -> {
          if (!manager.isClosed) {
            arrival.run();
          }
        });
  }

  private final class ManagerEnd implements AgentLink {
    private final Runnable reset = this::close;
    private @Nullable AgentSession session;
    private @Nullable Timer silence;
    private boolean isClosed;

    /** A ping follows each message, and an agent that runs answers it. */
    @Override
    public void send(String text) {
      if (!isClosed) {
        toAgent(() -> {
          var _ = listener.onText(SimulatedSocket.this, text, true);
          toManager(this::heard);
        });
      }
    }

    void heard() {
      if (silence != null) {
        silence.cancel();
      }
      silence = server.process().schedule(SILENCE_MAX, reset);
    }

    @Override
    public void close() {
      if (!isClosed) {
        isClosed = true;
        server.resets().remove(reset);
        Objects.requireNonNull(session).end();
        toAgent(() -> listener.onError(SimulatedSocket.this, new IOException("connection closed")));
      }
    }
  }

  @Override
  public CompletableFuture<WebSocket> sendText(CharSequence text, boolean isLast) {
    toManager(() -> Objects.requireNonNull(manager.session).received(text.toString()));
    return CompletableFuture.completedFuture(this);
  }

  @Override
  public void abort() {
    isAborted = true;
    toManager(manager::close);
  }

  @Override
  public CompletableFuture<WebSocket> sendClose(int status, String reason) {
    toManager(manager::close);
    return CompletableFuture.completedFuture(this);
  }

  @Override
  public CompletableFuture<WebSocket> sendBinary(ByteBuffer data, boolean isLast) {
    return unsupported();
  }

  @Override
  public CompletableFuture<WebSocket> sendPing(ByteBuffer message) {
    return unsupported();
  }

  @Override
  public CompletableFuture<WebSocket> sendPong(ByteBuffer message) {
    return unsupported();
  }

  @Override
  public String getSubprotocol() {
    return "";
  }

  @Override
  public boolean isOutputClosed() {
    return isAborted;
  }

  @Override
  public boolean isInputClosed() {
    return isAborted;
  }

  @Override
  public void request(long messages) {}

  private static CompletableFuture<WebSocket> unsupported() {
    return CompletableFuture.failedFuture(
        new IOException("a simulated websocket carries only text"));
  }
}
