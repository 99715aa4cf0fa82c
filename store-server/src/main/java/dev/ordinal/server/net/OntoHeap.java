package dev.ordinal.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;

/** BoringSSL decrypts into direct memory, but messages must wait where {@link Buffers} says. */
final class OntoHeap extends ChannelInboundHandlerAdapter {
  /** A socket to dial with. If gRPC gives it TLS, it gets this handler behind that. */
  static Channel socket() {
    Channel socket = new NioSocketChannel();
    socket.pipeline().addLast(new FirstRead());
    return socket;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf decrypted && decrypted.isDirect())) {
      context.fireChannelRead(message);
      return;
    }
    int bytes = decrypted.readableBytes();
    ByteBuf copy = context.alloc().ioBuffer(bytes).capacity(bytes).writeBytes(decrypted);
    decrypted.release();
    context.fireChannelRead(copy);
  }

  /** The callee speaks only after the caller's TLS has begun. */
  private static final class FirstRead extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ChannelHandlerContext tls = context.pipeline().context(SslHandler.class);
      if (tls != null) {
        context.pipeline().addAfter(tls.name(), null, new OntoHeap());
      }
      context.pipeline().remove(this).fireChannelRead(message);
    }
  }
}
