package dev.ordinal.cli.verb;

import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.print.Stored;
import dev.ordinal.client.Change;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Subscription;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.MomentArgument;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints records as they come, until there were enough or the subscription ends. */
final class RecordLines implements Subscription.Handler {
  private final Printer out;
  private final Consumer<String> warn;
  private final Function<JournalRecord, String> text;
  private final long countMax;
  private final OrderId until;
  private CountDownLatch finished = new CountDownLatch(1);
  private long count;
  private volatile @Nullable RuntimeException ended;

  /** Ends after {@code countMax} records, or when everything through {@code until} was printed. */
  RecordLines(
      Printer out,
      Consumer<String> warn,
      Function<JournalRecord, String> text,
      long countMax,
      OrderId until) {
    this.out = out;
    this.warn = warn;
    this.text = text;
    this.countMax = countMax;
    this.until = until;
  }

  /** An order ID that is never reached, for following without an end. */
  static final OrderId FOR_EVER = OrderId.of(Long.MAX_VALUE);

  void follow(OrdinalClient client, HistoryId history, OrderId after, List<String> prefixes)
      throws InterruptedException {
    if (count == countMax || !after.isBefore(until)) {
      return;
    }
    finished = new CountDownLatch(1);
    ended = null;
    // An empty prefix matches every key.
    List<Key> under = prefixes.contains("") ? List.of() : prefixes.stream().map(Key::of).toList();
    try (Subscription _ = client.subscribe(history, after, under, this)) {
      finished.await();
    }
    RuntimeException cause = ended;
    if (cause != null) {
      throw cause;
    }
  }

  @Override
  public void accept(JournalRecord record) {
    if (count == countMax || until.isBefore(record.order()) || ended != null) {
      finished.countDown();
      return;
    }
    count++;
    try {
      out.print(Shown.of(record), () -> text.apply(record));
    } catch (Printer.OutputLost failure) {
      ended = failure;
    }
    if (count == countMax || record.order().equals(until) || !out.isRead() || ended != null) {
      finished.countDown();
    }
  }

  @Override
  public void onProgress(OrderId order) {
    if (!order.isBefore(until)) {
      finished.countDown();
    }
  }

  @Override
  public void onEnd(OrdinalException cause) {
    ended = cause;
    finished.countDown();
  }

  /** A command that follows for ever says so, and waits for the store. */
  @Override
  public void onUnavailable(OrdinalException cause) {
    if (until.equals(FOR_EVER)) {
      warn.accept(String.valueOf(cause.getMessage()));
    } else {
      onEnd(cause);
    }
  }

  /** Whether nothing was printed so far. */
  boolean isUntouched() {
    return count == 0;
  }

  /** One line a change. */
  static String changes(JournalRecord record) {
    return record.changes().stream()
        .map(change -> line(record.order(), change.key(), Stored.after(change)))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  /** The row as the change that made it. */
  static String line(Row row) {
    return line(row.modifiedAt(), row.key(), Stored.of(row));
  }

  private static String line(OrderId order, Key key, @Nullable Stored stored) {
    return "%,10d  %s = %s".formatted(order.value(), Shown.text(key), Shown.text(stored));
  }

  /** The whole record, with who wrote it and which order ID each key had before. */
  static String description(JournalRecord record) {
    JournalRecord.Author author = record.author();
    StringBuilder lines =
        new StringBuilder(
            "order ID %,d  slot %,d  session %d  sequence %,d  digest %s"
                .formatted(
                    record.order().value(),
                    author.slot(),
                    author.session(),
                    author.sequence(),
                    Shown.hex(record.digest()).substring(0, 12)));
    record.time().ifPresent(time -> lines.append("  ").append(MomentArgument.text(time)));
    record
        .caller()
        .ifPresent(
            caller -> lines.append("  by ").append(Printable.of(caller).replace("=", "\\x3d")));
    record
        .labels()
        .forEach((name, value) ->
            lines
                .append("  ")
                .append(Printable.of(name).replace("=", "\\x3d"))
                .append('=')
                .append(Printable.of(value)));
    for (Change change : record.changes()) {
      lines
          .append(System.lineSeparator())
          .append(
              "    %s = %s  (before: %s)"
                  .formatted(
                      Shown.text(change.key()),
                      Shown.text(Stored.after(change)),
                      change.priorOrder().equals(OrderId.NONE)
                          ? "nothing"
                          : "order ID " + change.priorOrder()));
    }
    return lines.toString();
  }
}
