package dev.ordinal.agent.link;

import dev.ordinal.manager.protocol.Ack;
import dev.ordinal.manager.protocol.AgentPaths;
import dev.ordinal.manager.protocol.Frame;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The websocket over which a manager sends tasks to an agent. */
public final class ManagerSocket implements AutoCloseable {

  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(90);
  private static final int LOOK_SECONDS = 5;

  private final Receiver receiver;
  private final WebSocket socket;

  ManagerSocket(WebSocket.Builder builder, URI uri, Consumer<PayloadMessage> tasks)
      throws InterruptedException, ExecutionException {
    this.receiver = new Receiver(tasks);
    this.socket = builder.buildAsync(uri, receiver).get();
  }

  /** The URL from which an instance receives its tasks. */
  static URI uri(String endpoint, String cluster, String instance) {
    return URI.create(
        "%s%s?clusterArn=%s&containerInstanceArn=%s&agentVersion=ordinal&seqNum=1"
            .formatted(
                endpoint.replaceFirst("^http", "ws"),
                AgentPaths.SOCKET,
                URLEncoder.encode(cluster, StandardCharsets.UTF_8),
                URLEncoder.encode(instance, StandardCharsets.UTF_8)));
  }

  /**
   * Waits until the connection ends, or nothing arrives for three heartbeats.
   *
   * @throws ExecutionException if it ended with an error
   */
  public void awaitEnd() throws InterruptedException, ExecutionException {
    while (System.nanoTime() - receiver.heardNanos < SILENCE_NANOS_MAX) {
      try {
        receiver.end.get(LOOK_SECONDS, TimeUnit.SECONDS);
        return;
      } catch (TimeoutException goesOn) {
        // Check whether it is still alive.
      }
    }
  }

  /** Closes the connection; {@link #awaitEnd} returns. */
  @Override
  public void close() {
    socket.abort();
    receiver.end.complete(null);
  }

  /** Receives the manager's messages. */
  private static final class Receiver implements WebSocket.Listener {
    private final Consumer<PayloadMessage> tasks;
    private final StringBuilder text = new StringBuilder();
    private final CompletableFuture<@Nullable Void> end = new CompletableFuture<>();
    private volatile long heardNanos = System.nanoTime();

    Receiver(Consumer<PayloadMessage> tasks) {
      this.tasks = tasks;
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      heardNanos = System.nanoTime();
      text.append(part);
      if (last) {
        JsonNode frame = JsonMapper.shared().readTree(text.toString());
        text.setLength(0);
        if (frame.path("type").asString("").equals(PayloadMessage.TYPE)) {
          PayloadMessage payload =
              JsonMapper.shared().treeToValue(frame.path("message"), PayloadMessage.class);
          tasks.accept(payload);
          acknowledge(socket, payload);
        }
      }
      socket.request(1);
      return null;
    }

    private static void acknowledge(WebSocket socket, PayloadMessage payload) {
      Ack ack =
          new Ack(payload.clusterArn(), payload.containerInstanceArn(), payload.messageId(), null);
      var _ =
          socket.sendText(JsonMapper.shared().writeValueAsString(new Frame<>(Ack.TYPE, ack)), true);
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
      end.complete(null);
      return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable failure) {
      end.completeExceptionally(failure);
    }
  }
}
