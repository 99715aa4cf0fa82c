package dev.ordinal.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Memory of all sockets. They are read into the heap, where a request stays until it is whole:
 * there is little direct memory, and it is for what is sent, to peers above all.
 */
final class Buffers extends PooledByteBufAllocator {
  private static final Logger LOG = LoggerFactory.getLogger(Buffers.class);

  /** One for the process: what one connection gives back, another can use. */
  static final Buffers ALL = new Buffers();

  /** Chunks of 2 MiB: Netty's own are for larger processes. */
  private static final int DIRECT_ORDER_MAX = 8;

  /** Chunks of 256 KiB: larger arrays take whole regions of a small heap. */
  private static final int HEAP_ORDER_MAX = 5;

  /** Netty's caches keep megabytes of freed buffers for each thread, outside every bound. */
  private static final int CACHED_BUFFERS = 0;

  /** Of one HTTP/2 frame, and some. */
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

  /**
   * Netty closes the connection that finds no memory, whosever it is, and may say nothing of it.
   */
  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    try {
      return super.newDirectBuffer(initialCapacity, maxCapacity);
    } catch (OutOfMemoryError e) {
      LOG.atError().setCause(e).log("no direct memory is left for what is to be sent");
      throw e;
    }
  }

  /** For what a socket is read into. */
  @Override
  public ByteBuf ioBuffer(int initialCapacity) {
    return reads.heapBuffer(initialCapacity);
  }

  /**
   * For frames that were read in part, which grow, and for headers that are sent. What is sent of
   * messages is asked for with a greatest capacity.
   */
  @Override
  public ByteBuf buffer(int initialCapacity) {
    return initialCapacity > HEADER_BYTES_MAX
        ? reads.heapBuffer(initialCapacity)
        : super.buffer(initialCapacity);
  }
}
