package dev.ordinal.journal.codec;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.microbench.Microbenchmark;
import dev.ordinal.microbench.Workload;
import java.io.IOException;
import java.util.Objects;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Decodes one transaction from the bytes of its command. */
public class TransactionDecoderBenchmark extends Microbenchmark {
  private static final Parser<dev.ordinal.proto.store.v1.Command> KNOWN_FIELDS =
      DiscardUnknownFieldsParser.wrap(dev.ordinal.proto.store.v1.Command.parser());

  @Param public Workload workload = Workload.PUT;
  private byte[] command = {};

  @Setup
  public void encode() throws IOException {
    command = CommandCodec.submit(workload.message().toByteString());
  }

  @Benchmark
  public Command handWritten() throws IOException {
    return Objects.requireNonNull(TransactionDecoder.decode(command));
  }

  /** What each replica would do to apply the transaction. */
  @Benchmark
  public Command protobuf() throws IOException {
    return convert(dev.ordinal.proto.store.v1.Command.parseFrom(command));
  }

  /** What the leader would do on arrival, where it must also refuse unknown fields. */
  @Benchmark
  public Command protobufStrict() throws IOException {
    var message = KNOWN_FIELDS.parseFrom(command);
    return message.equals(dev.ordinal.proto.store.v1.Command.parseFrom(command))
        ? convert(message)
        : new Command.Malformed("unknown field");
  }

  private static Command convert(dev.ordinal.proto.store.v1.Command message) {
    return new Command.Submit(
        MessageDecoder.decode(message.getTransaction()), message.getJudgedAt(), message.getOwner());
  }
}
