package dev.ordinal.server.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the transactions of a request into log commands without decoding them. On the wire, an
 * embedded message is a tag, a length and its bytes, so only the tag has to change.
 *
 * <p>This takes about an eighth of the time of parsing the frame with protobuf ({@code
 * CommitFramesBenchmark}), which saves only 1 % of a commit. The main reason is memory: the limits
 * on repeated fields must be checked before a transaction is parsed.
 */
public final class CommitFrames {
  private static final int TRANSACTIONS = lengthDelimited(CommitFrame.TRANSACTIONS_FIELD_NUMBER);
  private static final int RUNS_READ = varint(CommitFrame.RUNS_READ_FIELD_NUMBER);
  private static final int TIMEOUT = varint(CommitFrame.TIMEOUT_MILLIS_FIELD_NUMBER);
  private static final int TAG = varint(TaggedTransaction.TAG_FIELD_NUMBER);
  private static final int TRANSACTION =
      lengthDelimited(TaggedTransaction.TRANSACTION_FIELD_NUMBER);
  private static final int ROWS_WANTED = varint(TaggedTransaction.ROWS_WANTED_FIELD_NUMBER);
  private static final int REQUESTED = lengthDelimited(CommitRequest.TRANSACTION_FIELD_NUMBER);
  private static final int COMMANDED = lengthDelimited(Command.TRANSACTION_FIELD_NUMBER);

  private CommitFrames() {}

  /**
   * One transaction of a frame, as a log command.
   *
   * @param rowsWanted whether a conflict shall return the current rows of the keys that it read
   */
  public record Submission(long tag, Payload command, boolean rowsWanted) {}

  /**
   * A frame of transactions.
   *
   * @param runsRead whether the client understands run-length encoded outcomes
   * @param timeoutMillis how long it waits for them; 0 if it does not say
   */
  public record Frame(List<Submission> submissions, boolean runsRead, long timeoutMillis) {}

  /** Throws {@link InvalidProtocolBufferException} if {@code frame} is no {@link CommitFrame}. */
  public static Frame ofFrame(byte[] frame) throws InvalidProtocolBufferException {
    CodedInputStream in = CodedInputStream.newInstance(frame);
    List<Submission> submissions = new ArrayList<>();
    boolean runsRead = false;
    long timeoutMillis = 0;
    try {
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        if (tag == TRANSACTIONS) {
          int outer = in.pushLimit(in.readRawVarint32());
          submissions.add(submission(in, frame));
          in.popLimit(outer);
        } else if (tag == RUNS_READ) {
          runsRead = in.readBool();
        } else if (tag == TIMEOUT) {
          timeoutMillis = Integer.toUnsignedLong(in.readUInt32());
        } else {
          skip(in, tag);
        }
      }
    } catch (InvalidProtocolBufferException e) {
      throw e;
    } catch (IOException e) {
      throw new InvalidProtocolBufferException(e);
    }
    return new Frame(submissions, runsRead, timeoutMillis);
  }

  private static Submission submission(CodedInputStream in, byte[] frame) throws IOException {
    long id = 0;
    Pieces transaction = new Pieces(frame);
    boolean rowsWanted = false;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (tag == TAG) {
        id = in.readUInt64();
      } else if (tag == TRANSACTION) {
        transaction.read(in);
      } else if (tag == ROWS_WANTED) {
        rowsWanted = in.readBool();
      } else {
        skip(in, tag);
      }
    }
    return new Submission(id, transaction.command(), rowsWanted);
  }

  /** The transaction of an encoded {@link CommitRequest}, as a log command. */
  public static Payload ofRequest(byte[] request) throws InvalidProtocolBufferException {
    CodedInputStream in = CodedInputStream.newInstance(request);
    Pieces transaction = new Pieces(request);
    try {
      for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
        if (tag == REQUESTED) {
          transaction.read(in);
        } else {
          skip(in, tag);
        }
      }
    } catch (InvalidProtocolBufferException e) {
      throw e;
    } catch (IOException e) {
      throw new InvalidProtocolBufferException(e);
    }
    return transaction.command();
  }

  private static void skip(CodedInputStream in, int tag) throws IOException {
    if (!in.skipField(tag)) {
      throw new InvalidProtocolBufferException("a group ends that never began");
    }
  }

  /**
   * The occurrences of one transaction field. Protobuf merges the occurrences of an embedded
   * message, which gives the same as parsing their bytes one after the other.
   */
  private static final class Pieces {
    private final byte[] message;

    /** Where the last piece lies in the message. */
    private int start;

    private int length;

    /** All pieces; null while there is at most one that is not empty, as is usual. */
    private @Nullable ByteArrayOutputStream joined;

    Pieces(byte[] message) {
      this.message = message;
    }

    /** Takes the piece whose length {@code in} reads next. */
    void read(CodedInputStream in) throws IOException {
      if (joined == null && length > 0) {
        joined = new ByteArrayOutputStream();
        appendTo(joined);
      }
      length = in.readRawVarint32();
      start = in.getTotalBytesRead();
      in.skipRawBytes(length);
      if (joined != null) {
        appendTo(joined);
      }
    }

    /** A piece must consist of whole fields: the next one must not complete its last. */
    private void appendTo(ByteArrayOutputStream all) throws IOException {
      CodedInputStream piece = CodedInputStream.newInstance(message, start, length);
      for (int tag = piece.readTag(); tag != 0; tag = piece.readTag()) {
        skip(piece, tag);
      }
      all.write(message, start, length);
    }

    Payload command() {
      return joined == null
          ? CommitFrames.command(message, start, length)
          : CommitFrames.command(joined.toByteArray(), 0, joined.size());
    }
  }

  private static Payload command(byte[] from, int start, int length) {
    byte[] header = new byte[1 + CodedOutputStream.computeUInt32SizeNoTag(length)];
    CodedOutputStream out = CodedOutputStream.newInstance(header);
    try {
      out.writeUInt32NoTag(COMMANDED);
      out.writeUInt32NoTag(length);
    } catch (IOException e) {
      throw new IllegalStateException("a tag and a length fit their array", e);
    }
    byte[] command = new byte[header.length + length];
    System.arraycopy(header, 0, command, 0, header.length);
    System.arraycopy(from, start, command, header.length, length);
    return Payload.wrap(command);
  }

  /** Appends the field that says: the access rules as of {@code order} authorized this command. */
  public static Payload judgedAt(Payload command, long order) {
    byte[] more = Command.newBuilder().setJudgedAt(order).build().toByteArray();
    byte[] judged = Arrays.copyOf(command.bytes(), command.length() + more.length);
    System.arraycopy(more, 0, judged, command.length(), more.length);
    return Payload.wrap(judged);
  }

  private static int lengthDelimited(int field) {
    return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  private static int varint(int field) {
    return field << 3 | WireFormat.WIRETYPE_VARINT;
  }
}
