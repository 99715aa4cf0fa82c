package dev.ordinal.console.page;

import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.source.Authors;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.Authorship;
import dev.ordinal.console.view.Comparison;
import dev.ordinal.console.view.JournalLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The transactions of the journal, as far as they changed keys that the viewer may follow. */
record JournalPages(Sources sources) {
  private static final int LINES_MAX = 50;

  /** One request searches this many transactions at most; the page offers to go on. */
  private static final long SEARCHED_MAX = 50_000;

  private static final int GROWTH = 8;

  /**
   * The result of a search, the newest first.
   *
   * @param older where the search goes on; null if the journal retains nothing older
   */
  record Found(List<JournalLine> lines, long searched, @Nullable Long older) {}

  record TransactionPage(long order, Authorship by, Comparison changes) {}

  /** Subscriptions only go forward, so it reads ever longer ranges, each before the last. */
  Found search(PageRequest request) {
    List<Key> prefixes = request.viewer().partsOf(Right.SUBSCRIBE, request.key("key"));
    RetainedRange retained = sources.client().admin().retention().status().range();
    long floor = retained.floor().value();
    long newest =
        Math.min(request.number("through").orElse(Long.MAX_VALUE), retained.current().value());
    long stop = Math.max(floor, newest - SEARCHED_MAX);
    List<JournalLine> lines = new ArrayList<>();
    long through = newest;
    for (long length = LINES_MAX; through > stop && lines.size() < LINES_MAX; length *= GROWTH) {
      long after = Math.max(stop, through - length);
      JournalRange range = new JournalRange(OrderId.of(after), OrderId.of(through), prefixes);
      lines.addAll(last(range, LINES_MAX - lines.size(), request));
      through = lines.size() == LINES_MAX ? lines.getLast().order() - 1 : after;
    }
    return new Found(lines, newest - through, through > floor ? through : null);
  }

  /** The last {@code count} matches in {@code range}, the newest first. */
  private List<JournalLine> last(JournalRange range, int count, PageRequest request) {
    Deque<JournalLine> found = new ArrayDeque<>();
    boolean isAdministrator = request.viewer().isAdministrator();
    String label = request.text("label");
    sources
        .client()
        .admin()
        .read(
            range,
            Authors.TIMEOUT,
            record -> {
              Authorship by = Authorship.of(record).shownTo(isAdministrator);
              if (by.has(label)) {
                found.addFirst(JournalLine.of(record, by));
              }
              if (found.size() > count) {
                found.removeLast();
              }
            });
    return List.copyOf(found);
  }

  TransactionPage transaction(PageRequest request) {
    List<Key> prefixes = request.viewer().partsOf(Right.SUBSCRIBE, Optional.empty());
    long order = request.requiredNumber("order");
    List<JournalRecord> found = new ArrayList<>();
    if (order > 0
        && order <= sources.client().admin().retention().status().range().current().value()) {
      JournalRange range = new JournalRange(OrderId.of(order - 1), OrderId.of(order), prefixes);
      sources.client().admin().read(range, Authors.TIMEOUT, found::add);
    }
    return found.stream()
        .map(each ->
            new TransactionPage(
                order,
                Authorship.of(each).shownTo(request.viewer().isAdministrator()),
                changes(each, request.viewer())))
        .findFirst()
        .orElseThrow(() -> Denied.missing("transaction", Long.toString(order)));
  }

  /** What a key held before needs the right to read it: a subscription may never have shown it. */
  private Comparison changes(JournalRecord record, Viewer viewer) {
    List<Change> shown = record.changes().stream().limit(Comparison.ENTRIES_MAX).toList();
    List<Key> readable = shown.stream().map(Change::key).filter(viewer::mayRead).toList();
    Snapshot before = sources.snapshot(OptionalLong.of(record.order().value() - 1));
    Map<Key, Row> old = before.getAll(readable);
    return new Comparison(
        record.changes().size(),
        shown.stream()
            .map(change ->
                old.containsKey(change.key())
                    ? Comparison.ofKey(change.key(), old.get(change.key()), change.row())
                    : Comparison.ofChange(change))
            .toList());
  }
}
