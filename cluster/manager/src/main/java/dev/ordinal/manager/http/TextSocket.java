package dev.ordinal.manager.http;

import dev.ordinal.manager.channel.MessageChannel;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.util.concurrent.RejectedExecutionException;

/** A websocket on which the other side sends text, and perhaps frames of channels. */
abstract class TextSocket extends SimpleChannelInboundHandler<WebSocketFrame> {
  abstract void received(ChannelHandlerContext context, String text);

  /** Takes a binary message. */
  void receivedFrame(byte[] frame) {}

  /**
   * Sends a binary message. Credits bound what waits here, unless the other side grants them
   * without reading; then it is disconnected.
   */
  static void sendFrame(ChannelHandlerContext context, byte[] frame, int channelsMax) {
    if (context.channel().bytesBeforeWritable() > 2L * channelsMax * MessageChannel.WINDOW_BYTES) {
      var _ = context.close();
      return;
    }
    // Always by the queue of the event loop, so that frames from all threads keep their order.
    try {
      context
          .executor()
          .execute(() -> {
            var _ = context.writeAndFlush(new BinaryWebSocketFrame(Unpooled.wrappedBuffer(frame)));
          });
    } catch (RejectedExecutionException shutDown) {
      // The connection is closed, and its channels with it.
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
    if (frame instanceof TextWebSocketFrame text) {
      received(context, text.text());
    } else if (frame instanceof BinaryWebSocketFrame binary) {
      receivedFrame(ByteBufUtil.getBytes(binary.content()));
    } else if (frame instanceof PingWebSocketFrame ping) {
      var _ = context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
    } else if (frame instanceof CloseWebSocketFrame) {
      var _ = context.close();
    }
  }

  /** The agent has disconnected, or does not read. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
