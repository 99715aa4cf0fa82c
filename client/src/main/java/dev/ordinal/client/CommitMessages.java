package dev.ordinal.client;

import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import java.util.List;

/** Builds the requests that carry transactions, and adds the session's fields to each. */
final class CommitMessages {
  /** An upper bound for the session's fields, the tag and the framing of one transaction. */
  private static final int OVERHEAD_BYTES_MAX = 64;

  private CommitMessages() {}

  /** Many transactions in one frame of the stream. */
  static CommitFrame frame(List<PendingCommit> batch) {
    CommitFrame.Builder frame = CommitFrame.newBuilder().setRunsRead(true);
    for (PendingCommit commit : batch) {
      TaggedTransaction.Builder tagged =
          TaggedTransaction.newBuilder().setTag(commit.tag()).setTransaction(withSession(commit));
      if (commit.rowsWanted()) {
        tagged.setRowsWanted(true);
      }
      frame.addTransactions(tagged);
    }
    return frame.build();
  }

  /** One transaction as a unary call. */
  static CommitRequest request(PendingCommit commit) {
    return CommitRequest.newBuilder().setTransaction(withSession(commit)).build();
  }

  /** The most bytes that {@code commit} adds to a frame. */
  static int bytesMax(PendingCommit commit) {
    return commit.message().getSerializedSize() + OVERHEAD_BYTES_MAX;
  }

  private static dev.ordinal.proto.store.v1.Transaction withSession(PendingCommit commit) {
    Session session = commit.session();
    if (session == null) {
      return commit.message();
    }
    return commit.message().toBuilder()
        .setSession(session.id())
        .setSequence(commit.sequence())
        .setAcknowledgedThrough(session.acknowledgedThrough())
        .build();
  }
}
