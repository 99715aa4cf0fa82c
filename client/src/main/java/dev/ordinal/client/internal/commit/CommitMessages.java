package dev.ordinal.client.internal.commit;

import static dev.ordinal.proto.store.v1.Transaction.ACKNOWLEDGED_THROUGH_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.SEQUENCE_FIELD_NUMBER;
import static dev.ordinal.proto.store.v1.Transaction.SESSION_FIELD_NUMBER;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.client.internal.wire.WireWriter;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Builds the requests that carry transactions, and adds the session's fields to each. A transaction
 * is encoded already, so it is given as an unknown field, which protobuf writes unchanged.
 */
final class CommitMessages {
  /** An upper bound for the session's fields, the tag and the framing of one transaction. */
  private static final int OVERHEAD_BYTES_MAX = 64;

  private CommitMessages() {}

  /**
   * Many transactions in one frame of the stream, before they count as sent. Its timeout ignores
   * those that may have happened, because no refusal could make their outcome known.
   */
  static CommitFrame frame(List<PendingCommit> batch, long nowNanos) {
    UnknownFieldSet.Field.Builder all = UnknownFieldSet.Field.newBuilder();
    long millisLeft = Integer.MAX_VALUE;
    for (PendingCommit commit : batch) {
      all.addLengthDelimited(tagged(commit));
      if (!commit.mayHaveHappened()) {
        millisLeft =
            Math.min(millisLeft, TimeUnit.NANOSECONDS.toMillis(commit.nanosLeft(nowNanos)));
      }
    }
    return CommitFrame.newBuilder()
        .setRunsRead(true)
        .setTimeoutMillis((int) Math.max(1, millisLeft))
        .setUnknownFields(only(CommitFrame.TRANSACTIONS_FIELD_NUMBER, all))
        .build();
  }

  /** One transaction as a unary call. */
  static CommitRequest request(PendingCommit commit) {
    ByteString transaction = sessionFields(commit).concat(commit.encoded());
    UnknownFieldSet.Field.Builder one =
        UnknownFieldSet.Field.newBuilder().addLengthDelimited(transaction);
    return CommitRequest.newBuilder()
        .setUnknownFields(only(CommitRequest.TRANSACTION_FIELD_NUMBER, one))
        .build();
  }

  /** The most bytes that {@code commit} adds to a frame. */
  static int bytesMax(PendingCommit commit) {
    return commit.encoded().size() + OVERHEAD_BYTES_MAX;
  }

  /** The transaction comes last, so that it is appended without a copy. */
  private static ByteString tagged(PendingCommit commit) {
    ByteString session = sessionFields(commit);
    WireWriter out = new WireWriter();
    out.unsigned(TaggedTransaction.TAG_FIELD_NUMBER, commit.tag());
    if (commit.rowsWanted()) {
      out.bool(TaggedTransaction.ROWS_WANTED_FIELD_NUMBER, true);
    }
    out.header(
        TaggedTransaction.TRANSACTION_FIELD_NUMBER, session.size() + commit.encoded().size());
    return out.finish().concat(session).concat(commit.encoded());
  }

  private static ByteString sessionFields(PendingCommit commit) {
    Session session = commit.session();
    if (session == null) {
      return ByteString.EMPTY;
    }
    WireWriter out = new WireWriter();
    out.unsigned(SESSION_FIELD_NUMBER, session.id());
    out.unsigned(SEQUENCE_FIELD_NUMBER, commit.sequence());
    out.unsigned(ACKNOWLEDGED_THROUGH_FIELD_NUMBER, session.acknowledgedThrough());
    return out.finish();
  }

  private static UnknownFieldSet only(int number, UnknownFieldSet.Field.Builder field) {
    return UnknownFieldSet.newBuilder().addField(number, field.build()).build();
  }
}
