package dev.ordinal.server.etcd.watch.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordOrigin;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.server.etcd.watch.plan.WatchCommand.CancelWatch;
import dev.ordinal.server.etcd.watch.plan.WatchCommand.CreateWatch;
import dev.ordinal.server.etcd.watch.plan.WatchCommand.RequestProgress;
import dev.ordinal.server.etcd.watch.plan.WatchReply.WatchCanceled;
import dev.ordinal.server.etcd.watch.plan.WatchReply.WatchCompacted;
import dev.ordinal.server.etcd.watch.plan.WatchReply.WatchCreated;
import dev.ordinal.server.etcd.watch.plan.WatchReply.WatchEvents;
import dev.ordinal.server.etcd.watch.plan.WatchReply.WatchRefused;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An event is the text {@code key@revision}; a deletion has a minus before its key. */
class WatchStreamTest {
  private static final RecordOrigin ORIGIN = new RecordOrigin(1, 0, 0, 0);

  private final List<JournalRecord> journal = new ArrayList<>();
  private final Set<Long> admitted = new HashSet<>();
  private long floor;
  private long oldest = 1;
  private long compacted;
  private int eventBytes = 10;
  private int recordsRead;

  private final WatchSet<String> set = new WatchSet<>(new History(), 0);
  private final WatchStream<String> stream = set.open(new Admission(), () -> {});

  /** Refuses the keys under {@code x}. */
  private final class Admission implements WatchAdmission {
    @Override
    public @Nullable String admit(long id, KeyRange range) {
      if (range.start().equals(Key.of("x"))) {
        return "not x";
      }
      assertThat(admitted.add(id)).isTrue();
      return null;
    }

    @Override
    public void release(long id) {
      assertThat(admitted.remove(id)).isTrue();
    }
  }

  private final class History implements WatchHistory<String> {
    @Override
    public long oldestRevision() {
      return oldest;
    }

    @Override
    public long compactedRevision() {
      return compacted;
    }

    @Override
    public long messageBytesMax() {
      return 16 << 20;
    }

    @Override
    public List<JournalRecord> recordsFrom(long revision, int countMax) {
      if (revision <= floor) {
        throw new NotRetained(revision, floor, journal.size());
      }
      recordsRead += countMax;
      return journal.subList((int) revision - 1, (int) revision - 1 + countMax);
    }

    @Override
    public String event(long revision, Effect effect, boolean withPrevious) {
      return text(revision, effect) + (withPrevious ? " and previous" : "");
    }

    @Override
    public int bytes(String event) {
      return eventBytes;
    }
  }

  private static String text(long revision, Effect effect) {
    return (effect.state().exists() ? "" : "-") + effect.key() + "@" + revision;
  }

  private void commit(String... changes) {
    List<Effect> effects =
        Stream.of(changes)
            .map(key ->
                key.startsWith("-")
                    ? new Effect(Key.of(key.substring(1)), KeyState.DELETED, 1)
                    : new Effect(Key.of(key), new KeyState.Stored(Value.of("v")), 0))
            .toList();
    journal.add(new JournalRecord(journal.size() + 1, ORIGIN, List.of(), effects, Digest.START, 0));
    set.add(journal.getLast());
  }

  private static WatchFilter under(String prefix) {
    return new WatchFilter(KeyRange.under(Key.of(prefix)), true, true);
  }

  private List<WatchReply<String>> watch(long id, WatchFilter filter, long start) {
    return stream.execute(new CreateWatch(id, filter, start, false, false, false));
  }

  private List<WatchReply<String>> drain() {
    List<WatchReply<String>> replies = new ArrayList<>();
    while (stream.isDue()) {
      next().forEach(replies::add);
    }
    return replies;
  }

  /** The reply of one step as its client sees it. */
  private Stream<WatchReply<String>> next() {
    WatchReply<String> reply = stream.next();
    if (!(reply instanceof WatchReply.WatchPages<String> paged)) {
      return Stream.ofNullable(reply);
    }
    List<String> events = new ArrayList<>();
    paged.pages().forEach(events::addAll);
    assertThat(paged.bytes()).isEqualTo((long) eventBytes * events.size());
    assertThat(stream.oldestDue())
        .as("kept while it is sent")
        .isLessThanOrEqualTo(paged.revision());
    return Stream.of(new WatchEvents<>(paged.id(), paged.revision(), events, false));
  }

  private static WatchReply<String> events(long id, long revision, String... events) {
    return new WatchEvents<>(id, revision, List.of(events), false);
  }

  @Test
  void aWatchWithoutAStartGetsOnlyLaterChangesOfItsRange() {
    commit("a1");
    assertThat(watch(0, under("a"), 0)).containsExactly(new WatchCreated<>(0, 1));
    commit("a2", "b");
    commit("-a1");

    assertThat(drain()).containsExactly(events(0, 3, "a2@2", "-a1@3"));
  }

  @Test
  void filtersLeaveOutPutsOrDeletions() {
    watch(1, new WatchFilter(KeyRange.of(Key.of("a")), false, true), 0);
    watch(2, new WatchFilter(KeyRange.of(Key.of("a")), true, false), 0);
    commit("a");
    commit("-a");

    assertThat(drain()).containsExactly(events(2, 2, "a@1"), events(1, 2, "-a@2"));
  }

  @Test
  void theServerChoosesIdsAroundThoseOfTheClientAndRefusesADuplicate() {
    watch(1, under("a"), 0);

    assertThat(watch(0, under("a"), 0)).containsExactly(new WatchCreated<>(0, 0));
    assertThat(watch(0, under("a"), 0)).containsExactly(new WatchCreated<>(2, 0));
    assertThat(watch(2, under("a"), 0))
        .containsExactly(
            new WatchRefused<>("mvcc: duplicate watch ID provided on the WatchStream", 0));
  }

  @Test
  void theReplicaRefusesAWatchBeyondItsLimitUntilOneIsCanceled() {
    WatchFilter filter = under("a");
    IntStream.range(0, WatchSet.WATCHES_MAX).forEach(_ -> watch(0, filter, 0));

    assertThat(watch(0, filter, 0)).singleElement().isInstanceOf(WatchRefused.class);
    stream.execute(new CancelWatch(5));
    assertThat(watch(0, filter, 0)).singleElement().isInstanceOf(WatchCreated.class);
  }

  @Test
  void everyAdmittedWatchIsReleasedHoweverItEndsAndARefusedOneTakesNoId() {
    commit("a");
    commit("a");
    oldest = 2;
    assertThat(watch(0, under("x"), 0)).containsExactly(new WatchRefused<>("not x", 2));
    watch(0, under("a"), 1);
    watch(0, under("a"), 2);
    watch(0, under("b"), 0);
    watch(0, under("c"), 0);
    assertThat(admitted).containsOnly(1L, 2L, 3L);

    floor = 2;
    drain();
    stream.execute(new CancelWatch(2));
    assertThat(admitted).containsOnly(3L);
    stream.close();
    assertThat(admitted).isEmpty();
  }

  /** k3s-io/kine#532 answered twice. */
  @Test
  void aCanceledWatchIsAnsweredOnceAndGetsNothingMore() {
    watch(0, under("a"), 0);
    commit("a");

    assertThat(stream.execute(new CancelWatch(0))).containsExactly(new WatchCanceled<>(0, 1));
    assertThat(stream.execute(new CancelWatch(0))).isEmpty();
    commit("a");
    assertThat(drain()).isEmpty();
  }

  /** etcd-io/etcd#15220 sent progress first, and clients that resumed lost the events. */
  @Test
  void requestedProgressFollowsTheEventsOfAllWatches() {
    commit("a");
    commit("b");
    watch(1, under("a"), 1);
    watch(2, under("b"), 1);

    assertThat(stream.execute(new RequestProgress())).isEmpty();
    assertThat(drain()).containsExactly(events(1, 2, "a@1"), events(2, 2, "b@2"), events(-1, 2));
  }

  @Test
  void anIdleStreamAnswersProgressAtOnceWithRevisionsOfOtherKeys() {
    watch(0, under("a"), 0);
    commit("b");
    set.advance(7);

    assertThat(stream.execute(new RequestProgress())).containsExactly(events(-1, 7));
  }

  @Test
  void aWatchThatStartsInTheFutureGetsNeitherEventsNorProgressBeforeIt() {
    stream.execute(new CreateWatch(0, under("a"), 3, false, false, true));
    commit("a");
    commit("a");
    stream.endPeriod();

    assertThat(stream.execute(new RequestProgress())).isEmpty();
    assertThat(drain()).isEmpty();
    commit("a");
    assertThat(drain()).containsExactly(events(0, 3, "a@3"));
  }

  @Test
  void periodicProgressGoesToWatchesThatAskedForItAndHadNoEvent() {
    stream.execute(new CreateWatch(1, under("a"), 0, false, false, true));
    stream.execute(new CreateWatch(2, under("b"), 0, false, false, true));
    watch(3, under("b"), 0);
    commit("a");
    drain();
    stream.endPeriod();

    assertThat(drain()).containsExactly(events(2, 1));
  }

  @Test
  void aStartBelowTheCompactedRevisionIsCreatedAndThenCanceled() {
    IntStream.range(0, 3).forEach(_ -> commit("a"));
    oldest = 3;

    assertThat(watch(0, under("a"), 2))
        .containsExactly(new WatchCreated<>(0, 3), new WatchCompacted<>(0, 3, ""));
    assertThat(set.size()).isZero();
  }

  @Test
  void aSlowWatchOutlivesACompactionButNotTheLossOfItsRecords() {
    watch(0, under("a"), 0);
    commit("a");
    commit("a");
    oldest = 2;
    assertThat(drain()).containsExactly(events(0, 2, "a@1", "a@2"));

    commit("a");
    commit("a");
    floor = 3;
    oldest = 4;
    assertThat(drain()).containsExactly(new WatchCompacted<>(0, 4, ""));
  }

  @Test
  void onlyAWatchThatBeganBeforeACompactionSeesTheVersionsBeforeIt() {
    stream.execute(new CreateWatch(1, under("a"), 0, true, false, false));
    commit("a");
    commit("a");
    compacted = 1;
    stream.execute(new CreateWatch(2, under("a"), 1, true, false, false));

    assertThat(drain())
        .containsExactly(
            events(1, 2, "a@1 and previous", "a@2 and previous"),
            events(2, 2, "a@1", "a@2 and previous"));
  }

  @Test
  void recordsThatTheSetSkippedAreReadByEachWatch() {
    watch(0, under("a"), 0);
    Effect put = new Effect(Key.of("a"), new KeyState.Stored(Value.of("v")), 0);
    journal.add(new JournalRecord(1, ORIGIN, List.of(), List.of(put), Digest.START, 0));
    set.skip(1);

    assertThat(drain()).containsExactly(events(0, 1, "a@1"));
  }

  @Test
  void aRevisionIsSplitOnlyForAWatchThatAllowsItAndNothingInterruptsItsFragments() {
    eventBytes = EventPages.PAGE_BYTES_MAX / 2;
    stream.execute(new CreateWatch(1, under("a"), 0, false, true, false));
    watch(2, under("a"), 0);
    commit("a1", "a2", "a3");

    assertThat(stream.next()).isEqualTo(new WatchEvents<>(1, 1, List.of("a1@1", "a2@1"), true));
    assertThat(stream.takesCommands()).isFalse();
    assertThat(drain()).containsExactly(events(1, 1, "a3@1"), events(2, 1, "a1@1", "a2@1", "a3@1"));
  }

  @Test
  void aRevisionThatFitsNoMessageEndsTheWatchAfterTheEarlierOnes() {
    watch(0, under("a"), 0);
    eventBytes = Watch.REPLY_BYTES / 2;
    commit("a");
    commit(IntStream.range(100, 300).mapToObj(i -> "a" + i).toArray(String[]::new));

    assertThat(drain())
        .satisfiesExactly(
            first -> assertThat(first).isEqualTo(events(0, 1, "a@1")),
            last -> assertThat(last).asString().contains("oldest=3", "option fragment"));
  }

  @Test
  void aChangeCostsNothingForWatchesOfOtherKeys() {
    for (int i = 1_000; i < 6_000; i++) {
      watch(i, under("k" + i), 0);
    }
    commit("k2500/x");

    assertThat(drain()).containsExactly(events(2_500, 1, "k2500/x@1"));
    assertThat(recordsRead).isEqualTo(1);
  }

  /** xline-kv/Xline#677 lost events while a watch caught up. */
  @Test
  void inAnyInterleavingEachWatchGetsEachChangeOnceAndProgressOvertakesNone() {
    for (int seed = 0; seed < 40; seed++) {
      new WatchStreamTest().interleave(new Random(seed), "seed " + seed);
    }
  }

  private void interleave(Random random, String seed) {
    Map<Long, CreateWatch> asked = new TreeMap<>();
    Map<Long, List<String>> got = new TreeMap<>();
    eventBytes = random.nextBoolean() ? 10 : 400_000;
    for (int step = 0; step < 300 || stream.isDue(); step++) {
      List<WatchReply<String>> replies = new ArrayList<>();
      int action = step < 300 ? random.nextInt(20) : 19;
      if (action < 7) {
        commit(
            random
                .ints(4, 0, 10)
                .sorted()
                .distinct()
                .boxed()
                .map(key -> (random.nextInt(4) == 0 ? "-" : "") + key)
                .toArray(String[]::new));
      } else if (action == 7 && stream.takesCommands()) {
        CreateWatch create = randomWatch(random, asked.size() + 1);
        asked.put(create.id(), create);
        got.put(create.id(), new ArrayList<>());
        stream.execute(create);
      } else if (action == 8 && stream.takesCommands()) {
        replies.addAll(stream.execute(new RequestProgress()));
        stream.endPeriod();
      } else {
        next().forEach(replies::add);
      }
      for (WatchReply<String> reply : replies) {
        WatchEvents<String> sent = (WatchEvents<String>) reply;
        got.getOrDefault(sent.id(), new ArrayList<>()).addAll(sent.events());
        asked.values().stream()
            .filter(it -> !sent.fragment() && (sent.id() == it.id() || sent.id() == -1))
            .forEach(it ->
                assertThat(got.get(it.id())).as(seed).isEqualTo(expected(it, sent.revision())));
      }
    }
    asked.forEach((id, create) ->
        assertThat(got.get(id)).as(seed).isEqualTo(expected(create, journal.size())));
  }

  private CreateWatch randomWatch(Random random, long id) {
    Key start = Key.of("" + random.nextInt(5));
    Key end = random.nextInt(4) == 0 ? null : Key.of("" + random.nextInt(5, 10));
    KeyRange range = random.nextBoolean() ? KeyRange.of(start) : new KeyRange(start, end);
    WatchFilter filter = new WatchFilter(range, random.nextInt(5) > 0, random.nextInt(5) > 0);
    long revision = 1L + random.nextInt(journal.size() + 5);
    return new CreateWatch(id, filter, revision, false, random.nextBoolean(), random.nextBoolean());
  }

  private List<String> expected(CreateWatch create, long through) {
    WatchFilter filter = create.filter();
    return journal.subList(0, (int) through).stream()
        .filter(record -> record.order() >= create.startRevision())
        .flatMap(record ->
            record.effects().stream()
                .filter(effect -> filter.range().contains(effect.key()))
                .filter(effect -> effect.state().exists() ? filter.puts() : filter.deletes())
                .map(effect -> text(record.order(), effect)))
        .toList();
  }
}
