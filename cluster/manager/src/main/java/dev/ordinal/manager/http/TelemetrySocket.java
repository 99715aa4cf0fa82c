package dev.ordinal.manager.http;

import com.google.common.util.concurrent.MoreExecutors;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.AgentReports;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second websocket of Amazon's agent. The health of containers is stored. Metrics are only
 * acknowledged, as the agent would reconnect otherwise.
 */
final class TelemetrySocket extends TextSocket {
  private static final Logger LOG = LoggerFactory.getLogger(TelemetrySocket.class);

  private final AgentReports reports;
  private final Supplier<Rights> rights;
  private final Executor inOrder =
      MoreExecutors.newSequentialExecutor(work -> Thread.ofVirtual().name("telemetry").start(work));

  TelemetrySocket(AgentReports reports, Supplier<Rights> rights) {
    this.rights = rights;
    this.reports = reports;
  }

  @Override
  void received(ChannelHandlerContext context, String text) {
    if (text.contains('"' + AgentReports.HEALTH + '"')) {
      // Reading pauses, so messages do not pile up while the store is slow.
      context.channel().config().setAutoRead(false);
      inOrder.execute(() -> store(context, text));
    } else {
      acknowledge(context, "AckPublishMetric");
    }
  }

  private void store(ChannelHandlerContext context, String text) {
    try {
      reports.health(rights.get(), text);
      acknowledge(context, "AckPublishHealth");
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .setCause(failure)
          .log("the health of containers was not stored; the agent will send it again");
    } finally {
      context.channel().config().setAutoRead(true);
    }
  }

  private static void acknowledge(ChannelHandlerContext context, String type) {
    String frame = "{\"type\":\"%s\",\"message\":{\"message\":\"\"}}".formatted(type);
    var _ = context.writeAndFlush(new TextWebSocketFrame(frame));
  }
}
