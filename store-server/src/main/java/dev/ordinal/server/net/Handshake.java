package dev.ordinal.server.net;

import dev.ordinal.server.net.Handshakes.End;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The TLS handshake of one accepted connection. The event loop only moves its bytes, and {@link
 * Handshakes} computes it and checks the caller's certificate. It then replaces itself with Netty's
 * handler for TLS.
 */
final class Handshake extends ByteToMessageDecoder {
  /** From the first byte on. It includes the time in the queue. */
  static final long SECONDS_MAX = 10;

  private final Port port;
  private final HandshakeEngine engine;
  private final ChannelHandler next;
  private @Nullable Future<?> timeout;

  /** While this is set, the engine belongs to another thread. */
  private Handshakes.@Nullable Turn turn;

  private boolean hasBegun;
  private boolean hasEnded;

  /** What the handshakes of one port share. */
  record Port(SslContext context, CallerCertificate.Port certificates, Handshakes threads) {}

  /** {@code next} receives what is decrypted. */
  Handshake(Port port, ChannelHandler next) {
    this.port = port;
    this.engine = new HandshakeEngine(port.context);
    this.next = next;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    timeout =
        context
            .executor()
            .schedule(() -> giveUp(context, End.ABANDONED), SECONDS_MAX, TimeUnit.SECONDS);
  }

  /** {@code next} starts gRPC's negotiation. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
    if (!(event instanceof ProtocolNegotiationEvent)) {
      super.userEventTriggered(context, event);
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (hasEnded) {
      in.skipBytes(in.readableBytes());
    } else if (turn == null && context.channel().isActive()) {
      queueStep(context, in);
    }
  }

  private void queueStep(ChannelHandlerContext context, ByteBuf received) {
    int bytes = HandshakeEngine.wholeRecordBytes(received);
    if (bytes == 0) {
      return;
    }
    byte[] records = ByteBufUtil.getBytes(received, received.readerIndex(), bytes);
    turn = port.threads.offer(!hasBegun, () -> compute(context, records));
    hasBegun = true;
    if (turn == null) {
      giveUp(context, End.REFUSED);
    }
  }

  /** The only method that runs on a thread of {@link Handshakes}. */
  private void compute(ChannelHandlerContext context, byte[] records) {
    HandshakeEngine.Step step = engine.advance(records, port.certificates::check);
    try {
      context.executor().execute(() -> proceed(context, step));
    } catch (RejectedExecutionException closed) {
      engine.discard();
    }
  }

  private void proceed(ChannelHandlerContext context, HandshakeEngine.Step step) {
    turn = null;
    if (step.answer().length > 0 && !hasEnded) {
      var _ = context.writeAndFlush(Unpooled.wrappedBuffer(step.answer()));
    }
    if (hasEnded || !context.channel().isActive()) {
      end(End.ABANDONED);
      engine.discard();
      return;
    }
    ByteBuf rest = internalBuffer().skipBytes(step.taken());
    switch (step.state()) {
      case HandshakeEngine.NeedsMore _ -> queueStep(context, rest);
      case HandshakeEngine.Completed(SSLEngine completed) -> handOver(context, completed, rest);
      case HandshakeEngine.Failed(Exception cause) -> {
        port.certificates.logFailed(cause);
        giveUp(context, End.FAILED);
      }
    }
  }

  private void handOver(ChannelHandlerContext context, SSLEngine completed, ByteBuf rest) {
    end(End.COMPLETED);
    SslHandler records = new SslHandler(completed);
    records.setHandshakeTimeoutMillis(0);
    ByteBuf early = rest.readRetainedSlice(rest.readableBytes());
    ChannelPipeline pipeline = context.pipeline();
    for (ChannelHandler each : List.of(next, new OntoHeap(), records)) {
      pipeline.addAfter(context.name(), null, each);
    }
    // From the head, because the handler that counts a connection's calls has to see them begin.
    pipeline.remove(this).fireChannelRead(early).fireChannelReadComplete();
  }

  private void giveUp(ChannelHandlerContext context, End how) {
    drop(how);
    var _ = context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    drop(End.ABANDONED);
    super.channelInactive(context);
  }

  /** If a step is running, {@link #proceed} discards the engine. */
  private void drop(End how) {
    end(how);
    if (turn == null || port.threads.withdraw(turn)) {
      turn = null;
      engine.discard();
    }
  }

  private void end(End how) {
    if (!hasEnded) {
      hasEnded = true;
      port.threads.count(how);
    }
    if (timeout != null) {
      timeout.cancel(false);
    }
  }

  /** BoringSSL decrypts into direct memory, but requests must wait where {@link Buffers} says. */
  private static final class OntoHeap extends ChannelInboundHandlerAdapter {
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
  }
}
