package dev.ordinal.placer.queue;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The placer's memory. Waiting calls leave some of it, so that calls which fit still get through.
 */
final class Budget {
  private final long bytesMax;
  private final LongSupplier otherBytes;
  private final Map<String, Long> waitingByIdentity = new HashMap<>();
  private long callBytes;

  /** {@code otherBytes}: of the pools, the indexes and the lines. */
  Budget(long bytesMax, LongSupplier otherBytes) {
    this.bytesMax = bytesMax;
    this.otherBytes = otherBytes;
  }

  long bytes() {
    return callBytes + otherBytes.getAsLong();
  }

  /** Whether more than this many eighths are used. */
  boolean isOver(int eighths) {
    return bytes() > eighth() * eighths;
  }

  long eighth() {
    return bytesMax / 8;
  }

  /** Returns false if there is no memory for it. */
  boolean admit(Call call) {
    boolean fits = bytes() + call.bytes <= bytesMax;
    callBytes += fits ? call.bytes : 0;
    return fits;
  }

  /** Returns false if it may not wait. One identity leaves a part to the others. */
  boolean beginWait(Call call) {
    String identity = call.client.name().identity();
    long own = waitingByIdentity.merge(identity, call.bytes, Long::sum);
    return !isOver(7) && (identity.isEmpty() || own <= eighth() * 5);
  }

  void end(Call call) {
    callBytes -= call.bytes;
    if (call.isWaiting) {
      waitingByIdentity.computeIfPresent(
          call.client.name().identity(), (_, own) -> own == call.bytes ? null : own - call.bytes);
    }
  }

  Answer refusal(long id) {
    return Answer.of(
        id,
        Answer.Status.OVERLOADED,
        ("the placer's %d MiB for pools and waiting calls, or this caller's part of them, are used"
                + " up; let fewer calls wait, narrow the prefixes, or raise the replicas' --memory")
            .formatted(bytesMax >> 20));
  }
}
