package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessUsageTest {

  private static final List<String> STATUS =
      List.of("Name:\tx", "VmHWM:\t  3072 kB", "VmRSS:\t  2048 kB", "RssAnon:\t  512 kB");

  @Test
  void timeInTheProgramAndInTheKernelCountTogether() {
    String stat = "17 (etcd) S 1 17 17 0 -1 4194304 99 0 0 0 250 50 7 3 20 0 1 0 53539";

    assertThat(ProcessUsage.parse(stat, STATUS))
        .isEqualTo(new ProcessUsage(3_000_000, 100_000, 2_048 << 10, 512 << 10, 3_072 << 10));
  }

  @Test
  void aNameMayHoldSpacesAndParentheses() {
    String stat = "17 (a) S 9 (b) S 1 17 17 0 -1 4194304 99 0 0 0 250 50 0 0 20 0 1 0 53539";

    assertThat(ProcessUsage.parse(stat, STATUS).cpuMicros()).isEqualTo(3_000_000);
  }

  @Test
  void aReplicaThatHasEndedIsNamed() {
    assertThatThrownBy(() -> ProcessUsage.of(Integer.MAX_VALUE))
        .hasMessage("a replica has ended (process 2147483647)");
  }

  @Test
  void thisProcessIsReadable() {
    ProcessUsage usage = ProcessUsage.of(ProcessHandle.current().pid());

    assertThat(usage.cpuMicros()).isPositive();
    assertThat(usage.residentBytes()).isGreaterThan(1 << 20);
  }
}
