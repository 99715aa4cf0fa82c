package dev.ordinal.microbench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.codec.TransactionDecoderBenchmark;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A comparison is fair only if both sides do the same work. */
class SameResultsTest {
  @ParameterizedTest
  @EnumSource
  void allDecodersGiveTheSameCommand(Workload workload) throws IOException {
    TransactionDecoderBenchmark benchmark = new TransactionDecoderBenchmark();
    benchmark.workload = workload;
    benchmark.encode();

    assertThat(benchmark.handWritten())
        .isEqualTo(benchmark.protobuf())
        .isEqualTo(benchmark.protobufStrict());
  }

  @Test
  void bothDecodersGiveTheSameChanges() throws IOException {
    RecordDecoderBenchmark benchmark = new RecordDecoderBenchmark();

    assertThat(benchmark.handWritten()).isNotEmpty().isEqualTo(benchmark.protobuf());
  }

  @ParameterizedTest
  @EnumSource
  void bothWaysSplitAFrameIntoTheSameCommands(Workload workload) throws IOException {
    CommitFramesBenchmark benchmark = new CommitFramesBenchmark();
    benchmark.workload = workload;
    benchmark.encode();

    assertThat(benchmark.handWritten()).isNotEmpty().isEqualTo(benchmark.protobuf());
  }
}
