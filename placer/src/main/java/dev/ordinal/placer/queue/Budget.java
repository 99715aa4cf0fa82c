package dev.ordinal.placer.queue;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The placer's memory. Waiting calls leave some of it, so that calls which fit still get through.
 */
final class Budget {
  private static final int WAITING_EIGHTHS = 7;
  private static final int IDENTITY_EIGHTHS = 5;

  private final LongSupplier otherBytes;
  private final Map<String, Long> waitingByIdentity = new HashMap<>();
  private long bytesMax;
  private long callBytes;

  /** {@code otherBytes}: of the pools, the indexes and the lines. */
  Budget(long bytesMax, LongSupplier otherBytes) {
    this.bytesMax = bytesMax;
    this.otherBytes = otherBytes;
  }

  void setBytesMax(long bytes) {
    bytesMax = bytes;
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

  /** The part that is used of the memory up to which calls may wait. */
  double usedRatio() {
    return (double) bytes() / (eighth() * WAITING_EIGHTHS);
  }

  /** The part of its share that the identity with the most waiting calls uses. */
  double fullestShareRatio() {
    long most =
        waitingByIdentity.entrySet().stream()
            .filter(each -> !each.getKey().isEmpty())
            .mapToLong(Map.Entry::getValue)
            .max()
            .orElse(0);
    return (double) most / (eighth() * IDENTITY_EIGHTHS);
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
    return !isOver(WAITING_EIGHTHS) && (identity.isEmpty() || own <= eighth() * IDENTITY_EIGHTHS);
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
