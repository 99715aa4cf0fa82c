package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class StateMemoryTest {
  @Test
  void everyBudgetIsKeptAndGivesTheIndexMostOfWhatIsOutsideTheHeap() {
    for (long bytes = 8 << 20; bytes < 1L << 40; bytes += bytes / 3) {
      StateMemory memory = StateMemory.of(bytes, bytes);
      assertThat(memory.heapBytes()).isEqualTo(Math.min(bytes, 384 << 20));
      assertThat(memory.offHeapBytes()).isEqualTo(bytes);
      assertThat(memory.indexBytes()).isGreaterThanOrEqualTo(bytes / 3 * 2);
    }
  }

  @Test
  void tooLittleIsRefused() {
    assertThatThrownBy(() -> StateMemory.of(64 << 20, 7 << 20))
        .hasMessageEndingWith("at least 8 MiB on the heap and outside it, was 64 and 7 MiB");
  }
}
