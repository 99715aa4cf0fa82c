package dev.ordinal.manager.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandCallTest {
  @ParameterizedTest
  @CsvSource({
    "batch queue, --cluster a --json --manager http://h:1, false",
    "batch queue, --cluster=a --json=true --, false",
    "batch queue, --json --patience 5, true",
    "batch submit, a --dry-run -- ls, false",
    "batch submit, a -- make --dry-run, true",
    "batch submit, a --dry-run=false, true",
    "batch submit-file, --dry-run=true -- -, false",
    "batch cancel-all, --json, true",
    "cluster history, --json, false",
    "cluster history, --mib=5, true",
    "cluster preemption, --cluster on, false",
    "cluster preemption, --cluster=a -- on, true",
    "cluster quota, lab, false",
    "cluster quota, lab --remove, true",
    "cluster settings, --json, false",
    "cluster versions, --remove h:1, true"
  })
  void theArgumentsTellWhetherAVerbMayWrite(String verb, String words, boolean mayWrite) {
    assertThat(CommandCall.mayWrite("ordinal " + verb, List.of(words.split(" "))))
        .isEqualTo(mayWrite);
  }
}
