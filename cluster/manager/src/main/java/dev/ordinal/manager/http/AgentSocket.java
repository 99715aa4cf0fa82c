package dev.ordinal.manager.http;

import dev.ordinal.manager.agents.AgentLink;
import dev.ordinal.manager.agents.AgentSession;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The websocket of an agent. */
final class AgentSocket extends TextSocket {
  /** Several heartbeats. An agent that answers none of them is disconnected. */
  private static final int SILENCE_SECONDS = 90;

  private final Function<AgentLink, @Nullable AgentSession> opening;
  private @Nullable AgentSession session;

  AgentSocket(Function<AgentLink, @Nullable AgentSession> opening) {
    this.opening = opening;
  }

  /** This handler is added after the handshake. */
  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    var _ =
        context.pipeline().addBefore(context.name(), null, new ReadTimeoutHandler(SILENCE_SECONDS));
    session =
        opening.apply(
            new AgentLink() {
              @Override
              public void send(String text) {
                var _ = context.write(new TextWebSocketFrame(text));
                // What is written says nothing about a machine without power; its answer does.
                var _ = context.writeAndFlush(new PingWebSocketFrame());
              }

              @Override
              public void close() {
                var _ = context.close();
              }
            });
  }

  @Override
  void received(ChannelHandlerContext context, String text) {
    if (session != null) {
      session.received(text);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (session != null) {
      session.end();
    }
  }
}
