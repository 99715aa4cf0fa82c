package dev.ordinal.server.rpc.commit;

import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.Run;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the unsent outcomes of one client as frames of bounded size. Consecutive commits are
 * run-length encoded. For one thread.
 */
final class ReplyFrames {
  /** The size at which a new frame begins. gRPC clients accept messages of 4 MiB by default. */
  private static final int FRAME_BYTES_MAX = 1 << 20;

  /** The encoded size of a run: three numbers, their tags, and the message header. */
  private static final int RUN_BYTES_MAX = 32;

  /** The full frames, in the order of sending. */
  private final Queue<Full> waiting = new ArrayDeque<>(0);

  private long waitingBytes;

  private CommitReplyFrame.Builder gathered = CommitReplyFrame.newBuilder();
  private int gatheredBytes;

  /** The last run of {@code gathered}, which may still grow. A count of 0 means none. */
  private Run.Builder run = Run.newBuilder();

  private record Full(CommitReplyFrame.Builder frame, int bytes) {}

  /** The approximate size of all buffered outcomes. */
  long bytes() {
    return waitingBytes + gatheredBytes;
  }

  boolean isEmpty() {
    return gatheredBytes == 0;
  }

  /** Whether little is buffered. A slow client gets no rows with its conflicts. */
  boolean hasRoomForRows() {
    return waiting.isEmpty() && gatheredBytes < FRAME_BYTES_MAX / 2;
  }

  void add(TaggedOutcome outcome) {
    makeRoom(outcome.getSerializedSize());
    gathered.addOutcomes(outcome).setCredit(gathered.getCredit() + 1);
  }

  /** Adds to a run that {@code tag} committed with its first alternative. */
  void addCommitted(long tag, long order) {
    int count = run.getCount();
    if (count == 0 || tag != run.getFirstTag() + count || order != run.getFirstOrder() + count) {
      endRun();
      makeRoom(RUN_BYTES_MAX);
      run.setFirstTag(tag).setFirstOrder(order);
    }
    run.setCount(run.getCount() + 1);
    gathered.setCredit(gathered.getCredit() + 1);
  }

  private void makeRoom(int bytes) {
    if (gatheredBytes > 0 && gatheredBytes + bytes > FRAME_BYTES_MAX) {
      int full = gatheredBytes;
      waiting.add(new Full(endFrame(), full));
      waitingBytes += full;
    }
    gatheredBytes += bytes;
  }

  private void endRun() {
    if (run.getCount() > 0) {
      gathered.addRuns(run);
      run = Run.newBuilder();
    }
  }

  private CommitReplyFrame.Builder endFrame() {
    endRun();
    CommitReplyFrame.Builder ended = gathered;
    gathered = CommitReplyFrame.newBuilder();
    gatheredBytes = 0;
    return ended;
  }

  /** The next frame, whose credit is the number of its outcomes; null: there is nothing to send. */
  CommitReplyFrame.@Nullable Builder take() {
    Full first = waiting.poll();
    if (first == null) {
      return isEmpty() ? null : endFrame();
    }
    waitingBytes -= first.bytes();
    return first.frame();
  }
}
