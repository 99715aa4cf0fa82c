package dev.ordinal.journal.store;

import dev.ordinal.journal.model.JournalCoverage;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.JournalSuite;
import java.nio.file.Path;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;

/** The journal on the store on disk, which is left in good order or as a crash leaves it. */
@Tag("journal")
final class RocksJournalIT extends JournalSuite {
  @Override
  protected int seeds() {
    return 12;
  }

  /** A run is short, so only some runs delete a row that holds an allocation. */
  @Override
  protected int poolSeeds() {
    return 20;
  }

  /**
   * The runs in memory are many, and have all kinds of outcomes; these are for what a disk adds.
   */
  @Override
  protected Set<String> missing(JournalCoverage coverage) {
    Set<String> missing = coverage.missing();
    missing.retainAll(Set.of("collected", "replayed"));
    return missing;
  }

  @Override
  protected Set<String> missingOfPools(JournalCoverage coverage) {
    Set<String> missing = coverage.missingOfPools();
    missing.retainAll(Set.of("moved", "kept by a put", "freed by a deletion"));
    return missing;
  }

  @Override
  protected StateStore create(Path directory, Head initial) {
    RocksStateStore.format(directory, RandomSlots.CLUSTER, initial);
    return open(directory, initial.history());
  }

  private static StateStore open(Path directory, long history) {
    StateOwner owner = new StateOwner(RandomSlots.CLUSTER, history);
    return RocksStateStore.open(directory, owner, StateMemory.SMALL);
  }

  @Override
  protected StateStore crash(StateStore store, Path directory, RandomGenerator random) {
    long history = store.head().history();
    if (random.nextInt(3) == 0) {
      store.close();
    } else {
      if (random.nextBoolean()) {
        ((RocksStateStore) store).flushSaved();
      }
      ((RocksStateStore) store).abandon();
    }
    return open(directory, history);
  }
}
