package dev.ordinal.server.backup;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.data.Stores;
import java.nio.file.Path;
import java.util.List;

/** What a restore must keep, read from a journal without the help of the backup's code. */
record LogicalState(List<Row> rows, List<String> leases, Interlude.Settings settings) {
  static LogicalState of(Journal journal) {
    Head head = journal.head();
    PageLimit all = new PageLimit(Integer.MAX_VALUE, Long.MAX_VALUE);
    return new LogicalState(
        journal.reader().scan(KeyRange.EVERYTHING, head.order().order(), all).rows(),
        journal.leases().stream().map(LogicalState::describe).toList(),
        new Interlude.Settings(head.settings(), head.retention()));
  }

  /** Of the data directory of {@code node}, on which no server runs. */
  static LogicalState in(Path dir, int node) {
    ServerConfig.Node owner = new ServerConfig.Node(dir, node, null);
    try (DataFolder folder = new DataFolder(owner, StateMemory.SMALL, Stores.DIRECT, _ -> {})) {
      return of(folder.journal());
    }
  }

  private static String describe(LeaseImage lease) {
    return "%d for %d ms: %s %s"
        .formatted(lease.header().id(), lease.header().ttlMillis(), lease.keys(), lease.claims());
  }
}
