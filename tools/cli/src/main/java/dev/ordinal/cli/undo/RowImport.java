package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.LeaseTrace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Compares imported rows with the store, some at a time. Of two equal keys, the later counts. */
public final class RowImport {
  /** The present values of these keys are held in memory, and each may have 1 MiB. */
  private static final int KEYS_MAX = 256;

  private static final int BYTES_MAX = 4 << 20;

  private final OrdinalClient client;
  private final GuardedWriter writer;
  private final PoolChanges pools;
  private final TimesToLive times;
  private final Consumer<KeyDifference> each;
  private final Map<Key, KeyContent> wanted = new LinkedHashMap<>();
  private long bytes;

  /**
   * Passes the differences to {@code each}.
   *
   * @param writer is flushed before one of its keys is read again
   * @param pools forgets a key that is read again
   */
  public RowImport(
      OrdinalClient client,
      GuardedWriter writer,
      PoolChanges pools,
      TimesToLive times,
      Consumer<KeyDifference> each) {
    this.times = times;
    this.client = client;
    this.writer = writer;
    this.pools = pools;
    this.each = each;
  }

  public void add(RowLines.Line line) {
    wanted.put(
        line.key(),
        line.expires()
            ? KeyContent.withTimeToLive(line.stored(), times.millis(line.ttlMillis()))
            : KeyContent.permanent(line.stored()));
    bytes += KeyWrite.size(line.stored().content());
    if (wanted.size() == KEYS_MAX || bytes >= BYTES_MAX) {
      flush();
    }
  }

  /** Compares the rows that were added since the last call. */
  public void flush() {
    if (wanted.keySet().stream().anyMatch(writer::isPending)) {
      writer.flush();
    }
    Snapshot now = client.snapshot();
    Map<Key, Row> present = now.getAll(wanted.keySet());
    List<Key> dependent =
        present.keySet().stream()
            .filter(key -> KeyContent.needsTrace(KeyContent.of(present.get(key))))
            .toList();
    Function<Key, LeaseTrace> traces = client.admin().leases().trace(now, dependent);
    wanted.forEach((key, after) -> {
      KeyContent before = KeyContent.of(present.get(key));
      pools.forget(key);
      pools.noteSource(key, after);
      KeyDifference difference = LiveRows.write(key, before, traces.apply(key), after);
      boolean isNeeded =
          difference.isOnlyOtherEnd()
              ? !LiveRows.keepsItsEnd(difference, traces.apply(key))
              : !KeyContent.isName(after) && !difference.isOnlyUse();
      if (isNeeded) {
        each.accept(difference);
      }
    });
    wanted.clear();
    bytes = 0;
  }
}
