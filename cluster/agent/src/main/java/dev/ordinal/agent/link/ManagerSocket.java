package dev.ordinal.agent.link;

import dev.ordinal.agent.life.ConfirmationClock;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.ChannelMultiplexer;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.channel.FrameAssembler;
import dev.ordinal.manager.channel.SocketSender;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.protocol.Ack;
import dev.ordinal.manager.protocol.Admission;
import dev.ordinal.manager.protocol.AgentPaths;
import dev.ordinal.manager.protocol.AgentStatus;
import dev.ordinal.manager.protocol.Frame;
import dev.ordinal.manager.protocol.Heartbeat;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The websocket over which a manager sends tasks to an agent, and opens channels to it. */
public final class ManagerSocket implements AutoCloseable {

  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  /** Three heartbeats. Schedulers replace the tasks of a disconnected agent after a minute. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

  /** Three heartbeats of a manager that sends no {@link Admission}. */
  private static final Duration OLD_SILENCE_MAX = Duration.ofSeconds(90);

  private final Host host;
  private final Receiver receiver;

  /**
   * Takes the messages of a manager.
   *
   * @param disowned gets the ARN of each task that must stop without a report
   * @param confirmed gets each time at which the store had the instance as connected, by the host's
   *     monotonic clock
   * @param heartbeats gets each heartbeat
   * @param directory gets each change of the cluster's directory
   */
  public record Handlers(
      Consumer<PayloadMessage> tasks,
      Consumer<String> disowned,
      LongConsumer confirmed,
      Consumer<Heartbeat> heartbeats,
      Consumer<Directory.Update> directory) {}

  /**
   * Connects an instance to the manager at {@code uri}.
   *
   * @param uri see {@link #uri}
   * @param services serve the channels that the manager opens, by their kind
   * @throws ExecutionException if the connection fails
   */
  public ManagerSocket(
      ManagerClient manager, URI uri, Handlers handlers, Map<String, ChannelService> services)
      throws InterruptedException, ExecutionException {
    this.host = manager.host();
    this.receiver = new Receiver(host, handlers, services);
    try {
      CompletableFuture<WebSocket> opened = manager.webSocket(uri).buildAsync(uri, receiver);
      host.await(opened);
      WebSocket _ = opened.get();
    } catch (InterruptedException e) {
      close(); // The handshake goes on, and may still succeed.
      throw e;
    }
  }

  /** The URL from which an instance receives its tasks. */
  public static URI uri(String endpoint, String cluster, String instance, String incarnation) {
    return URI.create(
        "%s%s?clusterArn=%s&containerInstanceArn=%s&seqNum=1&%s=1&%s=%s"
            .formatted(
                endpoint.replaceFirst("^http", "ws"),
                AgentPaths.SOCKET,
                URLEncoder.encode(cluster, StandardCharsets.UTF_8),
                URLEncoder.encode(instance, StandardCharsets.UTF_8),
                AgentPaths.CHANNELS,
                AgentPaths.INCARNATION,
                incarnation));
  }

  public void send(AgentStatus status) {
    receiver.sender.text(
        JsonMapper.shared().writeValueAsString(new Frame<>(AgentStatus.TYPE, status)));
  }

  public void send(TaskUsage.Samples samples) {
    receiver.sender.text(MAPPER.writeValueAsString(new Frame<>(TaskUsage.Samples.TYPE, samples)));
  }

  public void send(MachineReport report) {
    receiver.sender.text(MAPPER.writeValueAsString(new Frame<>(MachineReport.TYPE, report)));
  }

  /** Whether the agent has had its instance to itself at some time of this connection. */
  public boolean wasAdmitted() {
    return receiver.wasAdmitted;
  }

  /** What the manager has last said about this agent; empty: nothing. */
  public Optional<Admission.Standing> standing() {
    return Optional.ofNullable(receiver.standing);
  }

  /**
   * Waits until the connection ends, or nothing arrives for three heartbeats. Returns the cause.
   */
  public String awaitEnd() throws InterruptedException {
    for (Duration left = patience(); left.isPositive(); left = patience()) {
      if (host.await(receiver.end, Collections.min(List.of(left, SILENCE_MAX)))) {
        return receiver.end.isCompletedExceptionally()
            ? receiver.end.exceptionNow().toString()
            : "it was closed";
      }
    }
    return "the manager is silent";
  }

  private Duration patience() {
    return (receiver.standing == null ? OLD_SILENCE_MAX : SILENCE_MAX)
        .minusNanos(host.nanoTime() - receiver.heardNanos);
  }

  /** Closes the connection; {@link #awaitEnd} returns. */
  @Override
  public void close() {
    receiver.end.complete(null);
    receiver.channels.lost("The connection to the manager is lost.");
  }

  /** Receives the manager's messages. */
  private static final class Receiver implements WebSocket.Listener {
    private final Host host;
    private final Handlers handlers;
    private final ConfirmationClock clock;
    private final StringBuilder text = new StringBuilder();
    private final CompletableFuture<@Nullable Void> end = new CompletableFuture<>();
    private volatile long heardNanos;
    private volatile boolean wasAdmitted;
    private volatile Admission.@Nullable Standing standing;
    private final SocketSender sender = new SocketSender();
    private final ChannelMultiplexer channels;
    private final FrameAssembler frames;

    Receiver(Host host, Handlers handlers, Map<String, ChannelService> services) {
      this.host = host;
      this.heardNanos = host.nanoTime();
      this.handlers = handlers;
      this.clock = new ConfirmationClock(heardNanos);
      this.channels =
          new ChannelMultiplexer(
              sender::binary,
              AgentPaths.CHANNELS_MAX,
              (opening, channel) -> {
                ChannelRequest request = ChannelRequest.parse(opening);
                request.select(services, "agent").serve(request.body(), channel);
              });
      this.frames = new FrameAssembler(channels);
    }

    @Override
    public void onOpen(WebSocket socket) {
      var _ = end.whenComplete((_, _) -> socket.abort());
      sender.open(socket);
      socket.request(1);
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean last) {
      heardNanos = host.nanoTime();
      frames.add(part, last);
      socket.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      heardNanos = host.nanoTime();
      text.append(part);
      if (last) {
        JsonNode frame = JsonMapper.shared().readTree(text.toString());
        text.setLength(0);
        if (frame.path("type").asString("").equals(PayloadMessage.TYPE)) {
          PayloadMessage payload =
              JsonMapper.shared().treeToValue(frame.path("message"), PayloadMessage.class);
          handlers.tasks().accept(payload);
          acknowledge(payload);
        } else if (frame.path("type").asString("").equals(Admission.TYPE)) {
          Admission admission =
              JsonMapper.shared().treeToValue(frame.path("message"), Admission.class);
          standing = admission.standing();
          wasAdmitted = wasAdmitted || standing == Admission.Standing.ADMITTED;
          admission.disowned().forEach(handlers.disowned());
        } else if (frame.path("type").asString("").equals(Heartbeat.TYPE)) {
          confirm(JsonMapper.shared().treeToValue(frame.path("message"), Heartbeat.class));
        } else if (frame.path("type").asString("").equals(Directory.Update.TYPE)) {
          handlers
              .directory()
              .accept(MAPPER.treeToValue(frame.path("message"), Directory.Update.class));
        }
      }
      socket.request(1);
      return null;
    }

    private void confirm(Heartbeat heartbeat) {
      handlers.heartbeats().accept(heartbeat);
      Long ageMillis = heartbeat.ordinalConfirmedMillis();
      if (ageMillis != null) {
        handlers.confirmed().accept(clock.date(ageMillis, host.nanoTime()));
      }
    }

    private void acknowledge(PayloadMessage payload) {
      Ack ack =
          new Ack(payload.clusterArn(), payload.containerInstanceArn(), payload.messageId(), null);
      sender.text(JsonMapper.shared().writeValueAsString(new Frame<>(Ack.TYPE, ack)));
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
