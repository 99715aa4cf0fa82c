package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessIdsTest {
  @ParameterizedTest
  @CsvSource({
    "1010, 510, 500, false",
    "1010, 510, 501, true",
    "1010, 510, 510, true",
    "1010, 510, 511, false",
    "1010, 305, 32000, true",
    "40000, 510, 400, true",
    "0, 0, 400, true"
  })
  void olderProcessesAreSkippedUnlessTheIdsMayHaveWrapped(
      long forks, long last, long id, boolean isSearched) {
    ProcessIds now = new ProcessIds(forks, last);

    assertThat(now.mayHaveGiven(id, new ProcessIds(1_000, 500))).isEqualTo(isSearched);
    assertThat(now.mayHaveGiven(id, ProcessIds.UNKNOWN)).isTrue();
  }
}
