package dev.ordinal.backup.restore;

import com.google.common.base.Suppliers;
import dev.ordinal.backup.archive.ArchiveOptions;
import dev.ordinal.cli.undo.BackupReader;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.admin.LeaseTrace;
import dev.ordinal.terminal.MomentArgument;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** Reads backups for {@code diff}, {@code revert} and {@code export}. */
public final class ArchiveReader implements BackupReader {
  @Mixin private ArchiveOptions archive = new ArchiveOptions();

  @Override
  public boolean hasOptions() {
    return archive.isGiven();
  }

  @Override
  public PastRows open(String address, MomentArgument moment, Consumer<String> progress) {
    BackupSnapshot snapshot = BackupSnapshot.open(archive, address, moment, progress);
    return new BackupRows(snapshot, Suppliers.memoize(snapshot::traces));
  }

  private record BackupRows(BackupSnapshot snapshot, Supplier<Map<Key, LeaseTrace>> all)
      implements PastRows {
    @Override
    public StoreMoment moment() {
      return snapshot.moment();
    }

    @Override
    public HistoryId history() {
      return snapshot.history();
    }

    @Override
    public void scan(String prefix, Consumer<Row> each) {
      if (!prefix.isEmpty()) {
        snapshot.scan(Key.of(prefix), each);
        return;
      }
      // No key is empty, so all keys are those with any first byte.
      for (int first = 0; first <= 0xff; first++) {
        snapshot.scan(Key.of(new byte[] {(byte) first}), each);
      }
    }

    @Override
    public Function<Key, LeaseTrace> traces(Collection<Key> keys) {
      return key ->
          Objects.requireNonNullElseGet(all.get().get(key), () -> snapshot.traceWithoutLease(key));
    }

    @Override
    public void close() {
      snapshot.close();
    }
  }
}
