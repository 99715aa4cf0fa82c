package dev.ordinal.server.data;

import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.WallTimes;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.store.StateLoader;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;

/**
 * Replaces a replica's state with the first state of a new history. As after a restore, that has
 * the rows and leases, but no records or sessions, and its order IDs jump ahead. So the floor
 * refuses every order ID of the former history.
 *
 * <p>The new state is built beside the old one, which is deleted only when the new one is durable.
 */
final class SuccessorState {
  private static final PageLimit PAGE = new PageLimit(4096, 4 << 20, true);

  private final Path dir;
  private final Path state;
  private final Path draft;
  private final Path complete;

  SuccessorState(Path dir) {
    this.dir = dir;
    this.state = dir.resolve(Formatting.STATE);
    this.draft = dir.resolve("successor.new");
    this.complete = dir.resolve("successor");
  }

  /** Whether only the move is left. The old state may be gone by now. */
  boolean isBuilt() {
    return Files.exists(complete);
  }

  /** Makes the state one of {@code owner}. It can be run again after a crash at any point. */
  void install(StateOwner owner) throws IOException {
    if (!isBuilt()) {
      Folders.delete(draft);
      build(owner);
      Files.move(draft, complete, StandardCopyOption.ATOMIC_MOVE);
      Folders.sync(dir);
    }
    Folders.delete(state);
    Files.move(complete, state, StandardCopyOption.ATOMIC_MOVE);
    Folders.sync(dir);
  }

  private void build(StateOwner owner) {
    StateOwner former = RocksStateStore.inItsHistory(state, owner);
    try (RocksStateStore old = RocksStateStore.open(state, former, StateMemory.SMALL);
        StateLoader next = new StateLoader(draft)) {
      long last = old.head().order().order();
      Key from = KeyRange.EVERYTHING.start();
      while (from != null) {
        ScanPage page = old.scan(new KeyRange(from, null), last, PAGE);
        next.addRows(page.rows());
        from = page.resumeAt();
      }
      next.endRows();
      next.seal(owner.cluster(), after(old.head(), owner.history()), old.leases());
    }
  }

  private static Head after(Head last, long history) {
    long millis = last.times().lastMillis();
    return Beginnings.at(
        Beginnings.above(last.order().order(), Instant.now()) + Beginnings.ORDER_MARGIN,
        new Head(
            history,
            last.slot(),
            last.order(),
            last.horizon(),
            last.clock(),
            last.leasesMade(),
            // The highest bits of a history ID are all random.
            Beginnings.sessionsAfter(last.sessionsOpened(), history >>> Integer.SIZE),
            last.retention(),
            new StoreSettings(last.settings().level(), last.settings().quotaBytes()),
            new WallTimes(millis, millis, List.of())));
  }
}
