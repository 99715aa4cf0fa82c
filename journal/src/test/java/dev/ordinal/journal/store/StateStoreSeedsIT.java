package dev.ordinal.journal.store;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** The seeds with which the format rises at once, late and never. */
@Tag("journal")
class StateStoreSeedsIT extends StateStoreConformanceTest {
  @Override
  List<Long> seeds() {
    return List.of(1L, 3L, 4L);
  }
}
