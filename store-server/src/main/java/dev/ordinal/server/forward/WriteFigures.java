package dev.ordinal.server.forward;

import com.google.common.collect.Maps;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts the writes of a {@link WriteRouter}, and bounds the unanswered ones. Thread-safe. */
public final class WriteFigures {
  static final int PENDING_MAX = 16_384;
  static final long PENDING_BYTES_MAX = 32L << 20;

  private final AtomicInteger pending = new AtomicInteger();
  private final AtomicLong pendingBytes = new AtomicLong();
  private final Map<Event, LongAdder> events =
      Maps.toMap(EnumSet.allOf(Event.class), _ -> new LongAdder());

  /** What is counted. */
  public enum Event {
    /** A write was sent to another replica. */
    FORWARDED,
    /** A message with one or more writes was sent to another replica. */
    BATCH,
    /** A write that no leader had accepted was tried again. */
    RETRIED,
    /** A write was answered without knowing whether it takes effect. */
    UNDETERMINED,
    /** A write was refused because too many were pending. */
    OVERLOADED
  }

  /** The writes that are not answered yet. */
  public int pending() {
    return pending.get();
  }

  /** The encoded size of the {@link #pending} writes. */
  public long pendingBytes() {
    return pendingBytes.get();
  }

  public long count(Event event) {
    return Objects.requireNonNull(events.get(event)).sum();
  }

  void add(Event event) {
    Objects.requireNonNull(events.get(event)).increment();
  }

  /**
   * Counts a pending write of {@code bytes}. Returns false if there is no space for it. A light
   * write may exceed both limits by a quarter.
   */
  boolean reserve(int bytes, boolean isLight) {
    int count = pending.incrementAndGet();
    long size = pendingBytes.addAndGet(bytes);
    int quarters = isLight ? 5 : 4;
    if (count <= PENDING_MAX / 4 * quarters && size <= PENDING_BYTES_MAX / 4 * quarters) {
      return true;
    }
    release(bytes);
    add(Event.OVERLOADED);
    return false;
  }

  void release(int bytes) {
    pending.decrementAndGet();
    pendingBytes.addAndGet(-bytes);
  }
}
