package dev.ordinal.client.internal.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects TLS from the first byte of a connection, then replaces itself with the right handler. */
public abstract class FirstByte extends ByteToMessageDecoder {
  /** Every TLS connection begins with a record of this type (RFC 8446, 5.1). */
  private static final byte HANDSHAKE = 0x16;

  private final List<Object> events = new ArrayList<>();

  protected FirstByte() {}

  /** Whether the first bytes of a connection, at least one, begin a TLS handshake. */
  public static boolean isTls(ByteBuf first) {
    return first.getByte(first.readerIndex()) == HANDSHAKE;
  }

  /** The handler for a TLS caller. */
  protected abstract ChannelHandler tls();

  /** The handler for a plaintext caller; null: the existing pipeline. */
  protected abstract @Nullable ChannelHandler plaintext();

  /** The bytes to send to a plaintext caller before closing; null: plaintext is allowed. */
  protected abstract byte @Nullable [] refusal();

  /** Buffers events for the next handler. */
  @Override
  public final void userEventTriggered(ChannelHandlerContext context, Object event) {
    events.add(event);
  }

  @Override
  protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (isTls(in)) {
      makeWay(context, tls());
      return;
    }
    byte[] refusal = refusal();
    if (refusal == null) {
      makeWay(context, plaintext());
      return;
    }
    in.skipBytes(in.readableBytes());
    var _ =
        context
            .writeAndFlush(Unpooled.wrappedBuffer(refusal))
            .addListener(ChannelFutureListener.CLOSE);
  }

  /** Removing this handler passes the buffered bytes to the next one. */
  private void makeWay(ChannelHandlerContext context, @Nullable ChannelHandler next) {
    if (next != null) {
      context.pipeline().addAfter(context.name(), null, next);
    }
    events.forEach(context::fireUserEventTriggered);
    context.pipeline().remove(this);
  }
}
