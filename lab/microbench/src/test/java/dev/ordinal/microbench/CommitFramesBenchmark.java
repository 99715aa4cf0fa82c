package dev.ordinal.microbench;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.server.wire.CommitFrames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Splits a client's frame into commands of the log. One operation is one transaction. */
public class CommitFramesBenchmark extends Microbenchmark {
  private static final int TRANSACTIONS = 16;

  @Param public Workload workload = Workload.PUT;
  private byte[] frame = {};

  @Setup
  public void encode() throws IOException {
    CommitFrame.Builder message = CommitFrame.newBuilder();
    for (int i = 0; i < TRANSACTIONS; i++) {
      message.addTransactionsBuilder().setTag(100_000 + i).setTransaction(workload.message());
    }
    frame = message.build().toByteArray();
  }

  @Benchmark
  @OperationsPerInvocation(TRANSACTIONS)
  public List<CommitFrames.Submission> handWritten() throws IOException {
    return CommitFrames.ofFrame(frame).submissions();
  }

  @Benchmark
  @OperationsPerInvocation(TRANSACTIONS)
  public List<CommitFrames.Submission> protobuf() throws IOException {
    List<CommitFrames.Submission> submissions = new ArrayList<>();
    for (TaggedTransaction tagged : CommitFrame.parseFrom(frame).getTransactionsList()) {
      Command command = Command.newBuilder().setTransaction(tagged.getTransaction()).build();
      submissions.add(
          new CommitFrames.Submission(
              tagged.getTag(), Payload.wrap(command.toByteArray()), tagged.getRowsWanted()));
    }
    return submissions;
  }
}
