package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class StateMemoryTest {
  @Test
  void everyBudgetIsDividedWhollyAndGivesTheIndexAThird() {
    for (long bytes = StateMemory.BYTES_MIN; bytes < 1L << 40; bytes += bytes / 3) {
      StateMemory memory = StateMemory.of(bytes);
      assertThat(memory.heapBytes() + memory.offHeapBytes()).isEqualTo(bytes);
      assertThat(memory.indexBytes()).isGreaterThanOrEqualTo(bytes / 3 - 1);
    }
  }

  @Test
  void tooLittleIsRefused() {
    assertThatThrownBy(() -> StateMemory.of(15 << 20))
        .hasMessage("the state needs at least 16 MiB of memory, was 15 MiB");
  }
}
