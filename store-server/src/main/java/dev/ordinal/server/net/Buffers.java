package dev.ordinal.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The buffer allocator of all sockets. Reads go to the heap, where a request stays until it is
 * complete. The scarce direct memory is kept for writes, above all to peers.
 */
final class Buffers extends PooledByteBufAllocator {
  private static final Logger LOG = LoggerFactory.getLogger(Buffers.class);

  /** One pool for the process, so that connections reuse each other's buffers. */
  static final Buffers ALL = new Buffers();

  /** Chunks of 2 MiB: Netty's own are for larger processes. */
  private static final int DIRECT_ORDER_MAX = 8;

  /** Chunks of 256 KiB: larger arrays take whole regions of a small heap. */
  private static final int HEAP_ORDER_MAX = 5;

  /** Netty's caches keep megabytes of freed buffers for each thread, outside every bound. */
  private static final int CACHED_BUFFERS = 0;

  /** Enough for the header of one HTTP/2 frame. */
  private static final int HEADER_BYTES_MAX = 256;

  private final PooledByteBufAllocator reads =
      new PooledByteBufAllocator(
          false,
          defaultNumHeapArena(),
          0,
          defaultPageSize(),
          HEAP_ORDER_MAX,
          CACHED_BUFFERS,
          CACHED_BUFFERS,
          false);

  private Buffers() {
    super(
        true,
        defaultNumHeapArena(),
        defaultNumDirectArena(),
        defaultPageSize(),
        DIRECT_ORDER_MAX,
        CACHED_BUFFERS,
        CACHED_BUFFERS,
        false);
  }

  /** Logs the failure: Netty closes whichever connection runs out of memory, possibly silently. */
  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    try {
      return super.newDirectBuffer(initialCapacity, maxCapacity);
    } catch (OutOfMemoryError e) {
      LOG.atError().setCause(e).log("out of direct memory for outgoing messages");
      throw e;
    }
  }

  /** Allocates for socket reads. */
  @Override
  public ByteBuf ioBuffer(int initialCapacity) {
    return reads.heapBuffer(initialCapacity);
  }

  /**
   * Allocates for partly read frames, which grow, and for outgoing headers. Outgoing messages use
   * the overload with a maximum capacity.
   */
  @Override
  public ByteBuf buffer(int initialCapacity) {
    return initialCapacity > HEADER_BYTES_MAX
        ? reads.heapBuffer(initialCapacity)
        : super.buffer(initialCapacity);
  }
}
