package dev.ordinal.manager.http;

import dev.ordinal.manager.agents.AgentLink;
import dev.ordinal.manager.agents.AgentSession;
import dev.ordinal.manager.channel.ChannelMultiplexer;
import dev.ordinal.manager.protocol.AgentPaths;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The websocket of an agent. */
final class AgentSocket extends TextSocket {

  /** The least time between two pings. */
  private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Function<AgentLink, ? extends @Nullable AgentSession> opening;
  private final boolean servesChannels;
  private Optional<ChannelMultiplexer> channels = Optional.empty();
  private @Nullable AgentSession session;
  private volatile long pingedNanos;

  AgentSocket(
      boolean servesChannels, Function<AgentLink, ? extends @Nullable AgentSession> opening) {
    this.servesChannels = servesChannels;
    this.opening = opening;
  }

  /** This handler is added after the handshake. */
  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    var silence = new ReadTimeoutHandler(AgentLink.SILENCE_MAX.toMillis(), TimeUnit.MILLISECONDS);
    var _ = context.pipeline().addBefore(context.name(), null, silence);
    pingedNanos = context.executor().ticker().nanoTime() - PING_NANOS;
    if (servesChannels) {
      int limit = AgentPaths.CHANNELS_MAX;
      channels =
          Optional.of(new ChannelMultiplexer(frame -> sendFrame(context, frame, limit), limit));
    }
    session =
        opening.apply(
            new AgentLink() {
              @Override
              public void send(String text) {
                AgentSocket.this.send(context, text);
              }

              @Override
              public Optional<ChannelMultiplexer> channels() {
                return channels;
              }

              @Override
              public void close() {
                var _ = context.close();
              }
            });
  }

  /** What is written says nothing about a machine without power; its answer to a ping does. */
  private void send(ChannelHandlerContext context, String text) {
    var _ =
        context.writeAndFlush(
            new TextWebSocketFrame(Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8))));
    long now = context.executor().ticker().nanoTime();
    if (now - pingedNanos >= PING_NANOS) {
      pingedNanos = now;
      var _ = context.writeAndFlush(new PingWebSocketFrame());
    }
  }

  @Override
  void received(ChannelHandlerContext context, String text) {
    if (session != null) {
      session.received(text);
    }
  }

  @Override
  void receivedFrame(byte[] frame) {
    channels.ifPresent(open -> open.received(frame));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    channels.ifPresent(open -> open.lost("The connection to the agent is lost."));
    if (session != null) {
      session.end();
    }
  }
}
