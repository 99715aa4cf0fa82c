package dev.ordinal.cloud.load;

import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.Ack;
import dev.ordinal.manager.protocol.AgentPaths;
import dev.ordinal.manager.protocol.Frame;
import dev.ordinal.manager.protocol.PayloadMessage;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The least that a manager needs of an agent: it acknowledges each payload, and reports each task
 * in its desired status, with one call for each task as the agent of ECS does. It has no threads
 * and no containers, so that it leaves the processor to the programs under load.
 */
final class LoadAgent {
  private static final int FRAME_BYTES_MAX = 16 << 20;
  private static final int KILLED = 137;

  private final ApiClient manager;
  private final String instance;
  private final RunningTasks running;

  /** The last status that was reported of each task, by ARN. */
  private final Map<String, TaskStatus> reported = new HashMap<>();

  /**
   * @param instance the ARN of a registered instance
   */
  LoadAgent(ApiClient manager, String instance, RunningTasks running) {
    this.manager = manager;
    this.instance = instance;
    this.running = running;
  }

  /** Connects to the manager, and again whenever the connection ends. Runs on the event loop. */
  void connect() {
    WebSocketClientProtocolConfig socket =
        WebSocketClientProtocolConfig.newBuilder()
            .webSocketUri(
                "ws://%s%s%s?clusterArn=%s&containerInstanceArn=%s"
                    .formatted(
                        manager.manager().getAuthority(),
                        AgentPaths.COMMUNICATION,
                        AgentPaths.SOCKET,
                        LoadFleet.CLUSTER,
                        instance))
            .generateOriginHeader(false)
            .withUTF8Validator(false)
            .handshakeTimeoutMillis(ApiClient.PATIENCE.toMillis())
            .maxFramePayloadLength(FRAME_BYTES_MAX)
            .build();
    var _ =
        manager
            .connect(new WebSocketClientProtocolHandler(socket), new Receiver())
            .channel()
            .closeFuture()
            .addListener(_ -> manager.later(this::connect));
  }

  private record Message(String type, Payload message) {}

  private record Payload(String clusterArn, String messageId, List<Wanted> tasks) {}

  private record Wanted(String arn, TaskStatus desiredStatus, @Nullable TaskStatus lastStatus) {}

  private record Report(String cluster, String task, TaskStatus status, List<Part> containers) {}

  private record Part(String containerName, TaskStatus status, @Nullable Integer exitCode) {}

  private void report(Wanted task) {
    TaskStatus status = task.desiredStatus();
    if (reported.put(task.arn(), status) == status) {
      return;
    } else if (status == TaskStatus.RUNNING && task.lastStatus() == status) {
      running.add(task.arn());
      return;
    }
    Part container = new Part(LoadFleet.APP, status, status == TaskStatus.STOPPED ? KILLED : null);
    CompletableFuture<byte[]> answer =
        manager.send(
            "SubmitTaskStateChange",
            new Report(LoadFleet.CLUSTER, task.arn(), status, List.of(container)));
    if (status == TaskStatus.RUNNING) {
      var _ = answer.thenRun(() -> running.add(task.arn()));
    }
  }

  private final class Receiver extends SimpleChannelInboundHandler<TextWebSocketFrame> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, TextWebSocketFrame frame) {
      Message received =
          ApiClient.MAPPER.readValue(ByteBufUtil.getBytes(frame.content()), Message.class);
      if (received.type().equals(PayloadMessage.TYPE)) {
        Payload payload = received.message();
        payload.tasks().forEach(LoadAgent.this::report);
        Ack ack = new Ack(payload.clusterArn(), instance, payload.messageId(), null);
        String text = ApiClient.MAPPER.writeValueAsString(new Frame<>(Ack.TYPE, ack));
        var _ = context.writeAndFlush(new TextWebSocketFrame(text));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable lost) {
      var _ = context.close();
    }
  }
}
