package dev.ordinal.server.memory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;

/**
 * The buffers of one connection. What it receives lies in arrays that count towards its account
 * until they are released: gRPC keeps slices of them, and one slice retains the whole array. What
 * it sends comes from the shared pool.
 */
final class CountedBuffers implements ByteBufAllocator {
  /** Smaller buffers without a largest capacity are for headers that are sent. */
  private static final int HEADER_BYTES_MAX = 256;

  /** The objects around an array. */
  private static final int OVERHEAD_BYTES = 128;

  /** Netty would double a buffer that grows. */
  private static final int GROWTH_BYTES = 1 << 10;

  private final Account account;
  private final ByteBufAllocator shared;

  CountedBuffers(Account account, ByteBufAllocator shared) {
    this.account = account;
    this.shared = shared;
  }

  /** For socket reads. It is empty until {@link CountedChannel} knows how much has arrived. */
  @Override
  public ByteBuf ioBuffer(int initialCapacity) {
    return new Counted(0);
  }

  /** Allocates for partly read frames, and for decrypted TLS data. */
  @Override
  public ByteBuf buffer(int initialCapacity) {
    return initialCapacity > HEADER_BYTES_MAX
        ? new Counted(initialCapacity)
        : shared.buffer(initialCapacity);
  }

  @Override
  public int calculateNewCapacity(int minNewCapacity, int maxCapacity) {
    long steps = Math.ceilDiv((long) minNewCapacity, GROWTH_BYTES);
    return (int) Math.min(steps * GROWTH_BYTES, maxCapacity);
  }

  @Override
  public CompositeByteBuf compositeBuffer(int maxNumComponents) {
    return new CompositeByteBuf(this, false, maxNumComponents);
  }

  @Override
  public ByteBuf buffer() {
    return shared.buffer();
  }

  @Override
  public ByteBuf buffer(int initialCapacity, int maxCapacity) {
    return shared.buffer(initialCapacity, maxCapacity);
  }

  @Override
  public ByteBuf ioBuffer() {
    return shared.ioBuffer();
  }

  @Override
  public ByteBuf ioBuffer(int initialCapacity, int maxCapacity) {
    return shared.ioBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public ByteBuf heapBuffer() {
    return shared.heapBuffer();
  }

  @Override
  public ByteBuf heapBuffer(int initialCapacity) {
    return shared.heapBuffer(initialCapacity);
  }

  @Override
  public ByteBuf heapBuffer(int initialCapacity, int maxCapacity) {
    return shared.heapBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public ByteBuf directBuffer() {
    return shared.directBuffer();
  }

  @Override
  public ByteBuf directBuffer(int initialCapacity) {
    return shared.directBuffer(initialCapacity);
  }

  @Override
  public ByteBuf directBuffer(int initialCapacity, int maxCapacity) {
    return shared.directBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public CompositeByteBuf compositeBuffer() {
    return shared.compositeBuffer();
  }

  @Override
  public CompositeByteBuf compositeHeapBuffer() {
    return shared.compositeHeapBuffer();
  }

  @Override
  public CompositeByteBuf compositeHeapBuffer(int maxNumComponents) {
    return shared.compositeHeapBuffer(maxNumComponents);
  }

  @Override
  public CompositeByteBuf compositeDirectBuffer() {
    return shared.compositeDirectBuffer();
  }

  @Override
  public CompositeByteBuf compositeDirectBuffer(int maxNumComponents) {
    return shared.compositeDirectBuffer(maxNumComponents);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return shared.isDirectBufferPooled();
  }

  private final class Counted extends UnpooledHeapByteBuf {
    Counted(int initialCapacity) {
      super(CountedBuffers.this, initialCapacity, Integer.MAX_VALUE);
    }

    @Override
    protected byte[] allocateArray(int capacity) {
      account.addHeap(capacity + OVERHEAD_BYTES);
      return super.allocateArray(capacity);
    }

    @Override
    protected void freeArray(byte[] array) {
      account.addHeap(-array.length - OVERHEAD_BYTES);
    }
  }
}
