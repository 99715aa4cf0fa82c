package dev.ordinal.server.memory;

import dev.ordinal.client.internal.tls.FirstByte;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;

/** A connection that reports its buffers and calls to its account. */
final class CountedChannel extends NioSocketChannel {
  private static final int READ_BYTES_MAX = 64 << 10;

  /** Each event loop reads into one buffer, which stays in the processor's cache. */
  private static final ThreadLocal<ByteBuffer> ARRIVED =
      ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(READ_BYTES_MAX));

  private final Account account;

  /** {@code evicted} completes, on any thread, when the connection has to end. */
  CountedChannel(
      Channel parent, SocketChannel socket, Account account, CompletableFuture<?> evicted) {
    super(parent, socket);
    this.account = account;
    pipeline().addLast(new Reporter(account, evicted));
  }

  /** A buffer may be kept until its request is complete, so it gets no unused part. */
  @Override
  @SuppressWarnings("deprecation") // Netty's own channels use this type too.
  protected int doReadBytes(ByteBuf buffer) throws Exception {
    if (!account.mayRead()) {
      return 0;
    }
    RecvByteBufAllocator.Handle sizes = unsafe().recvBufAllocHandle();
    ByteBuffer arrived = ARRIVED.get().clear().limit(Math.min(sizes.guess(), READ_BYTES_MAX));
    sizes.attemptedBytesRead(arrived.limit());
    int bytes = javaChannel().read(arrived);
    if (bytes > 0) {
      buffer.capacity(bytes).writeBytes(arrived.flip());
    }
    return bytes;
  }

  /** The first handler of the pipeline. */
  private static final class Reporter extends ChannelInboundHandlerAdapter {
    private final Account account;
    private final CompletableFuture<?> evicted;
    private boolean hasRead;
    private boolean countsCalls;

    Reporter(Account account, CompletableFuture<?> evicted) {
      this.account = account;
      this.evicted = evicted;
    }

    /** Closing from here skips gRPC's handler, which would wait for the calls to end. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      context.channel().config().setAllocator(new CountedBuffers(account, context.alloc()));
      var _ = evicted.thenRunAsync(() -> close(context), context.executor());
    }

    private static void close(ChannelHandlerContext context) {
      var _ = context.close();
    }

    /** gRPC adds its handler once it knows whether the caller uses TLS. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      if (!hasRead && bytes instanceof ByteBuf first) {
        hasRead = true;
        account.addConnection(FirstByte.isTls(first) ? Account.TLS_BYTES : 0);
      }
      context.fireChannelRead(bytes);
      Http2ConnectionHandler http =
          countsCalls ? null : context.pipeline().get(Http2ConnectionHandler.class);
      if (http != null) {
        countsCalls = true;
        countCalls(http.connection());
      }
    }

    private void countCalls(Http2Connection connection) {
      account.setCalls(connection.numActiveStreams());
      connection.addListener(
          new Http2ConnectionAdapter() {
            @Override
            public void onStreamActive(Http2Stream stream) {
              account.setCalls(connection.numActiveStreams());
            }

            @Override
            public void onStreamClosed(Http2Stream stream) {
              account.setCalls(connection.numActiveStreams());
            }
          });
    }

    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
      account.close();
      context.fireChannelUnregistered();
    }
  }
}
