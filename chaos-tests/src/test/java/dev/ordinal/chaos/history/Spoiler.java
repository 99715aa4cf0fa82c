package dev.ordinal.chaos.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Makes something wrong with a sound history: each method gives all histories that differ from it
 * by one thing that the store promises never to do.
 */
final class Spoiler {
  private final History sound;
  private final Map<String, SeenOperation.Commit> commits = new HashMap<>();

  Spoiler(History sound) {
    this.sound = sound;
    sound.commits().forEach(commit -> commits.put(commit.transaction().id(), commit));
  }

  /** A read of the present misses an append that was acknowledged before it began. */
  Stream<History> staleListReads() {
    return staleReads(AppendJudge.LISTS, false);
  }

  /** The same with a write of a register, which came after another one for everybody. */
  Stream<History> staleRegisterReads() {
    return staleReads(RegisterJudge.REGISTERS, true);
  }

  private Stream<History> staleReads(String prefix, boolean replaces) {
    return sound.reads().stream()
        .filter(SeenOperation.Read::current)
        .flatMap(read ->
            read.rows().stream()
                .filter(row -> row.key().startsWith(prefix))
                .filter(row -> wasOver(row.since(), read.span()))
                .filter(row -> !replaces || replacesAnother(row))
                .map(row -> with(read, at(row.since() - 1, read))));
  }

  private boolean wasOver(long order, Span span) {
    return commit(order).span().precedes(span);
  }

  /** Whether what it replaced was there for sure before it began. */
  private boolean replacesAnother(SeenRow row) {
    return rows(row.since() - 1, List.of(Range.of(row.key()))).stream()
        .anyMatch(before -> wasOver(before.since(), commit(row.since()).span()));
  }

  /** The number of entries through {@code order}. */
  private int countThrough(long order) {
    return Math.toIntExact(order - sound.begin());
  }

  private SeenOperation.Commit commit(long order) {
    SeenOperation.Commit commit = commits.get(sound.journal().get(countThrough(order) - 1).id());
    if (commit == null) {
      throw new IllegalStateException("not sound: nobody sent " + order);
    }
    return commit;
  }

  private SeenOperation at(long order, SeenOperation.Read read) {
    Reading reading = new Reading(order, read.reading().ranges());
    return new SeenOperation.Read(
        read.span(), read.current(), reading, rows(order, reading.ranges()));
  }

  private List<SeenRow> rows(long order, List<Range> ranges) {
    HistoryReplay replay = new HistoryReplay();
    sound.journal().subList(0, countThrough(order)).forEach(replay::apply);
    return replay.rows(ranges);
  }

  /** An acknowledged append is in no list that anybody reads, though some look later. */
  Stream<History> lostAppends() {
    return sound.commits().stream()
        .filter(commit -> commit.outcome() instanceof Told.Committed)
        .flatMap(commit ->
            commit.transaction().changes().stream()
                .filter(SeenChange.Put.class::isInstance)
                .map(change -> ((SeenChange.Put) change).key())
                .filter(key -> key.startsWith(AppendJudge.LISTS))
                .filter(key -> isReadAfter(key, commit.span()))
                .map(key -> without(key, commit)));
  }

  private boolean isReadAfter(String key, Span span) {
    return sound.reads().stream()
        .anyMatch(read ->
            read.current()
                && span.precedes(read.span())
                && read.reading().ranges().contains(Range.of(key)));
  }

  private History without(String key, SeenOperation.Commit lost) {
    UnaryOperator<String> cut =
        text ->
            String.join(
                " ",
                Stream.of(text.split(" "))
                    .filter(element -> !element.equals(lost.transaction().id()))
                    .toList());
    return withOperations(
        sound.operations().stream()
            .map(operation -> operation.equals(lost) ? lost : cut(operation, key, cut))
            .toList());
  }

  private static SeenOperation cut(SeenOperation operation, String key, UnaryOperator<String> cut) {
    return switch (operation) {
      case SeenOperation.Read(var span, var current, var reading, var rows) ->
          new SeenOperation.Read(span, current, reading, cut(rows, key, cut));
      case SeenOperation.Commit(var span, var transaction, var seen, var outcome) ->
          new SeenOperation.Commit(span, cut(transaction, key, cut), cut(seen, key, cut), outcome);
    };
  }

  private static List<SeenRow> cut(List<SeenRow> rows, String key, UnaryOperator<String> cut) {
    return rows.stream()
        .map(row ->
            row.key().equals(key) && row.content() instanceof SeenContent.Text(String text)
                ? new SeenRow(key, new SeenContent.Text(cut.apply(text)), row.since())
                : row)
        .filter(row -> !row.content().equals(new SeenContent.Text("")))
        .toList();
  }

  private static SeenTransaction cut(
      SeenTransaction transaction, String key, UnaryOperator<String> cut) {
    return new SeenTransaction(
        transaction.id(),
        transaction.reading(),
        transaction.conditions(),
        transaction.changes().stream()
            .map(change ->
                change instanceof SeenChange.Put(String put, String text) && put.equals(key)
                    ? new SeenChange.Put(key, cut.apply(text))
                    : change)
            .toList());
  }

  /** What was read was appended by somebody who was told that it has no effect. */
  Stream<History> abortedReads() {
    return sound.commits().stream()
        .filter(commit -> commit.outcome() instanceof Told.Committed)
        .filter(commit ->
            commit.transaction().changes().stream()
                .anyMatch(change ->
                    change instanceof SeenChange.Put(String key, _)
                        && key.startsWith(AppendJudge.LISTS)
                        && isReadAfter(key, commit.span())))
        .map(commit -> with(commit, told(commit, new Told.Dropped())));
  }

  /** A transaction took effect though something in what it had read changed in between. */
  Stream<History> missedChanges() {
    return sound.commits().stream()
        .filter(commit -> commit.outcome() instanceof Told.Committed)
        .flatMap(commit -> {
          SeenTransaction transaction = commit.transaction();
          Reading reading = transaction.reading();
          return reading == null
              ? Stream.empty()
              : lastChange(reading).map(order -> with(commit, readBefore(commit, order)));
        });
  }

  /** The last change, through its order ID, of what was read. */
  private Stream<Long> lastChange(Reading reading) {
    return sound.journal().reversed().stream()
        .filter(entry -> entry.order() <= reading.order())
        .filter(entry -> entry.effects().stream().anyMatch(effect -> reading.covers(effect.key())))
        .map(JournalEntry::order)
        .limit(1);
  }

  private static SeenOperation readBefore(SeenOperation.Commit commit, long order) {
    SeenTransaction transaction = commit.transaction();
    Reading reading = transaction.reading();
    List<Range> ranges = reading == null ? List.of() : reading.ranges();
    return new SeenOperation.Commit(
        commit.span(),
        new SeenTransaction(
            transaction.id(),
            new Reading(order - 1, ranges),
            transaction.conditions(),
            transaction.changes()),
        commit.seen(),
        commit.outcome());
  }

  /** What the store ended was to stay longer than anybody's patience, and somebody knew the end. */
  Stream<History> earlyEnds() {
    Knowledge knowledge = new Knowledge(sound.operations());
    return sound.journal().stream()
        .filter(entry -> entry.id().equals(JournalEntry.ENDED))
        .filter(entry -> knowledge.since(entry.order()) != Span.NEVER)
        .flatMap(entry -> rows(entry.order() - 1, List.of(Range.of(firstDeleted(entry)))).stream())
        .map(row -> commit(row.since()))
        .map(commit -> with(commit, unlimited(commit)));
  }

  private static String firstDeleted(JournalEntry entry) {
    return entry.effects().stream()
        .filter(effect -> effect.content() == null)
        .findFirst()
        .orElseThrow()
        .key();
  }

  private static SeenOperation unlimited(SeenOperation.Commit commit) {
    SeenTransaction transaction = commit.transaction();
    return new SeenOperation.Commit(
        commit.span(),
        new SeenTransaction(
            transaction.id(),
            transaction.reading(),
            transaction.conditions(),
            transaction.changes().stream().map(Spoiler::prolonged).toList()),
        commit.seen(),
        commit.outcome());
  }

  private static SeenChange prolonged(SeenChange change) {
    SeenTenure ages = new SeenTenure.Limited(Long.MAX_VALUE / 2);
    return switch (change) {
      case SeenChange.Attach(String key, String text, _) -> new SeenChange.Attach(key, text, ages);
      case SeenChange.Allocate(String key, String text, _, var demands) ->
          new SeenChange.Allocate(key, text, ages, demands);
      default -> change;
    };
  }

  /** A transaction is refused where nothing of what it read has changed. */
  Stream<History> refusalsWithoutReason() {
    return sound.commits().stream()
        .filter(commit -> commit.outcome() instanceof Told.Refused)
        .filter(commit -> commit.transaction().conditions().isEmpty())
        .flatMap(commit -> {
          Reading reading = commit.transaction().reading();
          return reading == null
              ? Stream.empty()
              : Stream.of(with(commit, told(commit, new Told.Refused(reading.order()))));
        });
  }

  /** The first member of a gang was done in another way than its client was told. */
  Stream<History> wrongWays() {
    return sound.commits().stream()
        .filter(commit -> commit.transaction().gang() != null)
        .flatMap(commit -> {
          if (commit.outcome() instanceof Told.Committed(long order, var ways, var placements)) {
            List<Integer> wrong = new ArrayList<>(ways);
            wrong.set(0, ways.getFirst() + 1);
            return Stream.of(
                with(commit, told(commit, new Told.Committed(order, wrong, placements))));
          }
          return Stream.empty();
        });
  }

  private static SeenOperation told(SeenOperation.Commit commit, Told outcome) {
    return new SeenOperation.Commit(commit.span(), commit.transaction(), commit.seen(), outcome);
  }

  /** Something in the journal took effect once more in the end. */
  Stream<History> repeatedEntries() {
    long next = sound.journal().size() + 1L;
    return sound.journal().stream()
        .filter(entry -> !entry.id().equals(JournalEntry.ENDED))
        .filter(entry -> !PlacerJudge.isInChargeOf(entry, sound))
        .map(entry -> {
          List<JournalEntry> journal = new ArrayList<>(sound.journal());
          journal.add(new JournalEntry(next, entry.id(), entry.effects()));
          return withJournal(journal);
        });
  }

  /** An order ID is missing in the journal. */
  Stream<History> missingEntries() {
    return without(sound.journal()).map(this::withJournal);
  }

  /** Two neighbours in the journal, of whose place one was told, stand the other way round. */
  Stream<History> swappedEntries() {
    return swapped(sound.journal()).filter(this::contradictsClients).map(this::withJournal);
  }

  private boolean contradictsClients(List<JournalEntry> journal) {
    return journal.stream()
        .anyMatch(entry ->
            !entry.equals(sound.journal().get(countThrough(entry.order()) - 1))
                && isAcknowledged(entry));
  }

  private boolean isAcknowledged(JournalEntry entry) {
    SeenOperation.Commit commit = commits.get(entry.id());
    return commit != null && commit.outcome() instanceof Told.Committed;
  }

  /** A subscriber misses something, hears it twice, or before what came before it. */
  Stream<History> wrongSubscriptions() {
    return sound.subscriptions().stream()
        .flatMap(subscription ->
            Stream.of(
                    without(subscription.entries()),
                    repeated(subscription.entries()),
                    swapped(subscription.entries()))
                .flatMap(each -> each)
                .map(entries -> with(subscription, entries)));
  }

  private static Stream<List<JournalEntry>> without(List<JournalEntry> entries) {
    return entries.stream()
        .map(gone -> entries.stream().filter(entry -> !entry.equals(gone)).toList());
  }

  private static Stream<List<JournalEntry>> repeated(List<JournalEntry> entries) {
    return entries.stream()
        .map(twice ->
            entries.stream()
                .flatMap(entry -> entry.equals(twice) ? Stream.of(entry, entry) : Stream.of(entry))
                .toList());
  }

  /** What two neighbours hold changes places; their order IDs stay where they are. */
  private static Stream<List<JournalEntry>> swapped(List<JournalEntry> entries) {
    return Stream.iterate(1, i -> i < entries.size(), i -> i + 1)
        .map(i -> {
          List<JournalEntry> swapped = new ArrayList<>(entries);
          JournalEntry one = entries.get(i - 1);
          JournalEntry other = entries.get(i);
          swapped.set(i - 1, new JournalEntry(one.order(), other.id(), other.effects()));
          swapped.set(i, new JournalEntry(other.order(), one.id(), one.effects()));
          return swapped;
        });
  }

  private History with(SeenOperation one, SeenOperation other) {
    return withOperations(
        sound.operations().stream().map(each -> each.equals(one) ? other : each).toList());
  }

  private History with(Heard one, List<JournalEntry> entries) {
    Heard other = new Heard(one.client(), one.ranges(), one.after(), entries, one.through());
    return new History(
        sound.operations(),
        sound.journal(),
        sound.subscriptions().stream().map(each -> each.equals(one) ? other : each).toList(),
        sound.leases(),
        sound.begin(),
        sound.roles(),
        sound.placer());
  }

  private History withOperations(List<SeenOperation> operations) {
    return new History(
        operations,
        sound.journal(),
        sound.subscriptions(),
        sound.leases(),
        sound.begin(),
        sound.roles(),
        sound.placer());
  }

  private History withJournal(List<JournalEntry> journal) {
    return new History(
        sound.operations(),
        journal,
        sound.subscriptions(),
        sound.leases(),
        sound.begin(),
        sound.roles(),
        sound.placer());
  }
}
