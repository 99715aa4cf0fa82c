package dev.ordinal.manager.http;

import dev.ordinal.http.HttpListener;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.timeout.WriteTimeoutHandler;

/** Turns an HTTP connection into a websocket. */
final class SocketUpgrade {
  /** A peer that reads nothing for this long is disconnected; its messages would fill memory. */
  private static final int PATIENCE_SECONDS = 60;

  private SocketUpgrade() {}

  /**
   * Answers and releases {@code message}, and gives the connection to {@code handler}. Runs on the
   * event loop.
   *
   * @return false if {@code message} asks for no websocket; then it is not answered
   */
  static boolean shakeHands(
      ChannelHandlerContext context,
      FullHttpRequest message,
      ChannelHandler handler,
      int frameBytesMax) {
    try {
      if (!context.channel().isActive()) {
        return true; // A handler that is added now would never learn that the connection has ended.
      }
      String url = "ws://" + message.headers().get("Host", "") + message.uri();
      WebSocketServerHandshaker hands =
          new WebSocketServerHandshakerFactory(url, null, true, frameBytesMax)
              .newHandshaker(message);
      if (hands == null) {
        var _ =
            WebSocketServerHandshakerFactory.sendUnsupportedVersionResponse(context.channel())
                .addListener(ChannelFutureListener.CLOSE);
        return true;
      }
      var _ = hands.handshake(context.channel(), message);
      context
          .pipeline()
          .addLast(
              new WriteTimeoutHandler(PATIENCE_SECONDS),
              new WebSocketFrameAggregator(frameBytesMax),
              handler)
          .remove(HttpHandler.class);
      HttpListener.release(context.pipeline());
      context.channel().config().setAutoRead(true);
      return true;
    } catch (WebSocketHandshakeException e) {
      return false;
    } finally {
      message.release();
    }
  }
}
