package dev.ordinal.replay.source;

import dev.ordinal.backup.restore.BackupSpan;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.cli.verb.Moments;
import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.terminal.MomentArgument;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A span of a store's history. Reading it changes nothing. */
public interface JournalSource {
  StoreMoment first();

  StoreMoment last();

  /** Passes the rows of the first moment under {@code prefix} to {@code each}. */
  void rows(Key prefix, Consumer<Row> each);

  /**
   * Passes the later transactions to {@code each} in order, with their changes under the prefixes.
   */
  void changes(List<Key> prefixes, BiConsumer<StoreMoment, List<Change>> each);

  /** The span in the retained history of a running store. */
  static JournalSource of(OrdinalClient client, MomentArgument since, MomentArgument until) {
    return new Live(client, Moments.find(since, client), Moments.find(until, client));
  }

  /** The span in a backup. */
  record Saved(BackupSpan span) implements JournalSource {
    @Override
    public StoreMoment first() {
      return span.start().moment();
    }

    @Override
    public StoreMoment last() {
      return span.last();
    }

    @Override
    public void rows(Key prefix, Consumer<Row> each) {
      span.start().scan(prefix, each);
    }

    @Override
    public void changes(List<Key> prefixes, BiConsumer<StoreMoment, List<Change>> each) {
      span.forEach(prefixes, each);
    }
  }

  /** The span in a running store. */
  record Live(OrdinalClient client, StoreMoment first, StoreMoment last) implements JournalSource {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    @Override
    public void rows(Key prefix, Consumer<Row> each) {
      PastRows.retained(client, first).scan(prefix.text(), each);
    }

    @Override
    public void changes(List<Key> prefixes, BiConsumer<StoreMoment, List<Change>> each) {
      client
          .admin()
          .read(
              new JournalRange(first.order(), last.order(), prefixes),
              TIMEOUT,
              record ->
                  each.accept(new StoreMoment(record.order(), record.time()), record.changes()));
    }
  }
}
