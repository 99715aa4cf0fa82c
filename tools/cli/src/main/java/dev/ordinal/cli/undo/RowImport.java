package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import dev.ordinal.client.LeasedRow;
import dev.ordinal.client.OrdinalClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Compares imported rows with the store, some at a time. Of two equal keys, the later counts. */
public final class RowImport {
  /** The present values of these keys are held in memory, and each may have 1 MiB. */
  private static final int KEYS_MAX = 256;

  private static final int BYTES_MAX = 4 << 20;

  private final OrdinalClient client;
  private final GuardedWriter writer;
  private final PoolChanges pools;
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
      OrdinalClient client, GuardedWriter writer, PoolChanges pools, Consumer<KeyDifference> each) {
    this.client = client;
    this.writer = writer;
    this.pools = pools;
    this.each = each;
  }

  public void add(RowLines.Line line) {
    wanted.put(
        line.key(),
        line.expires()
            ? KeyContent.withTimeToLive(line.content())
            : KeyContent.permanent(line.content()));
    bytes += KeyWrite.size(line.content());
    if (wanted.size() == KEYS_MAX || bytes >= BYTES_MAX) {
      flush();
    }
  }

  /** Compares the rows that were added since the last call. */
  public void flush() {
    if (wanted.keySet().stream().anyMatch(writer::isPending)) {
      writer.flush();
    }
    Map<Key, LeasedRow> present = client.snapshot().getAllWithLeases(wanted.keySet());
    wanted.forEach((key, after) -> {
      KeyContent before = KeyContent.of(present.get(key));
      pools.forget(key);
      pools.noteSource(key, after);
      KeyDifference difference = new KeyDifference(key, before, after);
      if (!KeyContent.isName(after) && !difference.isOnlyUse() && !difference.isOnlyOtherEnd()) {
        each.accept(difference);
      }
    });
    wanted.clear();
    bytes = 0;
  }
}
