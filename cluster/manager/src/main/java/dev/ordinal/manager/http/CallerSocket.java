package dev.ordinal.manager.http;

import dev.ordinal.manager.channel.ChannelMultiplexer;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The websocket of a caller or of another manager. It carries one channel. */
final class CallerSocket extends TextSocket {
  private static final int PING_SECONDS = 30;
  private static final int SILENCE_SECONDS = 90;

  private final ChannelMultiplexer.Acceptor acceptor;
  private @Nullable ChannelMultiplexer channels;

  /** Whether it had no channel at the last ping. */
  private boolean wasIdle;

  CallerSocket(ChannelMultiplexer.Acceptor acceptor) {
    this.acceptor = acceptor;
  }

  /** This handler is added after the handshake. */
  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    var _ =
        context.pipeline().addBefore(context.name(), null, new ReadTimeoutHandler(SILENCE_SECONDS));
    ChannelMultiplexer own =
        new ChannelMultiplexer(frame -> sendFrame(context, frame, 1), 1, acceptor);
    channels = own;
    var pings =
        context
            .executor()
            .scheduleWithFixedDelay(
                () -> ping(context, own), PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
    var _ =
        context
            .channel()
            .closeFuture()
            .addListener(_ -> {
              boolean _ = pings.cancel(false);
              own.lost("The caller has disconnected.");
            });
  }

  /** The caller closes first: closing here at once could reset what it has not read yet. */
  private void ping(ChannelHandlerContext context, ChannelMultiplexer own) {
    boolean isIdle = own.size() == 0;
    var _ = isIdle && wasIdle ? context.close() : context.writeAndFlush(new PingWebSocketFrame());
    wasIdle = isIdle;
  }

  @Override
  void received(ChannelHandlerContext context, String text) {}

  @Override
  void receivedFrame(byte[] frame) {
    if (channels != null) {
      channels.received(frame);
    }
  }
}
