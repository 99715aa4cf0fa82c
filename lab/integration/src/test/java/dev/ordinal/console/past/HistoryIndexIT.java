package dev.ordinal.console.past;

import static dev.ordinal.manager.catalog.RandomChanges.CLUSTER;
import static dev.ordinal.manager.catalog.RandomChanges.NOTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CatalogRows;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.RandomChanges;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.TaskSummarizer;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.testing.DirectApi;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** At every order ID that it covers, the history index says the same as a snapshot of the store. */
class HistoryIndexIT {
  private static final int BATCHES_MAX = 100;

  private EmbeddedStore store;
  private DirectApi api;
  private RandomChanges changes;

  @BeforeEach
  void start(@TempDir Path folder) {
    store = EmbeddedStore.start(folder, 1);
    api = new DirectApi(store.addresses());
    changes = new RandomChanges(api, 38);
  }

  @AfterEach
  void stop() {
    api.close();
    store.close();
  }

  @Test
  void itCoversWhatItSawAndWhatItReadBackwards() {
    long start = change(60).order();
    HistoryIndex<Versioned<Task>> history = history(Long.MAX_VALUE);
    changeAnotherCluster();
    Catalog outdated = change(40);
    assertThat(history.coverage().oldest()).isEqualTo(start);

    assertThat(history.maintain()).isTrue();
    Catalog _ = change(10);
    complete(history);

    assertThat(history.coverage().oldest()).isZero();
    assertExact(history, outdated);
  }

  @Test
  void aMomentBeforeTheIndexIsReadFromTheStore() {
    Catalog then = change(30);
    Catalog present = change(20);

    PastCatalog<Versioned<Task>> past = history(0).read(then.order(), present);

    assertThat(contents(past)).isEqualTo(contents(then));
    assertThat(past.replacedTasks(CLUSTER))
        .isNotEmpty()
        .isEqualTo(
            then.tasks(CLUSTER)
                .filter(task -> present.tasks(CLUSTER).noneMatch(task::equals))
                .toList());
  }

  @Test
  void atItsLimitItKeepsTheNewestMoments() {
    Catalog first = change(50);
    HistoryIndex<Versioned<Task>> history = history(12_000);
    complete(history);
    assertThat(history.coverage().oldest()).isStrictlyBetween(0L, first.order());
    assertExact(history, first);

    Catalog second = change(50);

    assertThat(history.coverage().bytes()).isBetween(1L, 12_000L);
    assertThat(history.coverage().oldest()).isStrictlyBetween(first.order(), second.order());
    assertExact(history, second);
  }

  @Test
  void aLimitThatIsReachedBeforeTheBackfillLeavesNoGap() {
    long start = change(10).order();
    HistoryIndex<Versioned<Task>> history = history(8_000);
    Catalog present = change(40);

    complete(history);

    assertThat(history.coverage().oldest()).isGreaterThan(start);
    assertExact(history, present);
  }

  @Test
  void itEndsAtTheFloorAndFreesAllWhenThatRises() {
    long floor = change(15).order();
    Catalog present = change(15);
    var _ = api.client().admin().retention().moveFloor(OrderId.of(floor));
    HistoryIndex<Versioned<Task>> history = history(Long.MAX_VALUE);
    complete(history);
    assertThat(history.coverage().oldest()).isEqualTo(floor);
    assertExact(history, present);

    var _ = api.client().admin().retention().moveFloor(OrderId.of(present.order()));
    assertThat(history.maintain()).isFalse();

    assertThat(history.coverage())
        .isEqualTo(new HistoryIndex.Coverage(present.order(), false, 0, Long.MAX_VALUE));
  }

  @Test
  void aLeapOfTheFloorTakesEffectAtOnceAndFreesMemoryInSteps() {
    HistoryIndex<Versioned<Task>> history = history(200_000);
    long floor = change(40).order();
    Catalog present = change(5);
    complete(history);
    var _ = api.client().admin().retention().moveFloor(OrderId.of(floor));

    assertThat(history.maintain()).isTrue();

    HistoryIndex.Coverage afterOneStep = history.coverage();
    assertThat(afterOneStep.oldest()).isEqualTo(floor);
    assertExact(history, present);
    assertThat(IntStream.range(0, BATCHES_MAX).anyMatch(_ -> !history.maintain())).isTrue();
    assertThat(history.coverage().bytes()).isLessThan(afterOneStep.bytes());
    assertExact(history, present);
  }

  @Test
  void itStartsAgainAfterAReload() {
    HistoryIndex<Versioned<Task>> history = history(Long.MAX_VALUE);
    Catalog present = change(15);
    complete(history);

    history.record(new MirrorEvent.Loaded((Mirror.View) CatalogRows.of(present)));

    assertThat(history.at(present.order() - 1, present)).isEmpty();
    complete(history);
    assertThat(history.coverage().oldest()).isZero();
    assertExact(history, present);
  }

  @Test
  void itReadsPastRecordsThatExceedABatchAndRowsOfOtherForms() {
    Catalog before = change(10);
    for (String key : List.of("ecs/", "ecs/free", "ecs/tasks/changing/x", "ecs/instances/x/y")) {
      put(key, Value.of("?"));
      put(key, Value.of("{}"));
    }
    for (int i = 0; i < 16; i++) {
      put("ecs/large/row", Value.of(new byte[Value.BYTES_MAX - i]));
    }
    Catalog present = api.store().current();
    HistoryIndex<Versioned<Task>> history = history(100_000);

    history.maintain();
    assertThat(history.coverage().oldest()).isGreaterThan(present.order() - 16);
    complete(history);

    assertThat(history.coverage().oldest()).isZero();
    assertThat(history.at(before.order(), present).orElseThrow().instanceStates(CLUSTER))
        .isEqualTo(before.instanceStates(CLUSTER));
  }

  @Test
  void itDoesNotMixTwoHistories(@TempDir Path folder) {
    HistoryIndex<Versioned<Task>> history = history(Long.MAX_VALUE);
    Catalog present = change(15);
    complete(history);
    try (EmbeddedStore other = EmbeddedStore.start(folder, 1);
        DirectApi ofOther = new DirectApi(other.addresses())) {
      ofOther.define("app", 10);
      Catalog foreign = ofOther.store().current();
      List<Key> keys = List.of(Keys.FAMILIES.key("app"));

      assertThat(history.at(foreign.order(), present)).isPresent();
      assertThat(history.at(foreign.order(), foreign)).isEmpty();
      assertThat(indexedKeys(history, CatalogRows.of(foreign))).isEmpty();
      assertThatThrownBy(() ->
              PastReads.rows(
                  ofOther.client(),
                  CatalogRows.of(present).history(),
                  CatalogRows.of(foreign).order(),
                  keys))
          .hasMessageContaining("new history");
    }
  }

  @Test
  void itReadsMoreReplacedRowsThanItsCacheHolds() {
    HistoryIndex<Versioned<Task>> history = history(Long.MAX_VALUE);
    List<String> keys = IntStream.range(10, 23).mapToObj(i -> "ecs/large/" + i).toList();
    keys.forEach(key -> put(key, Value.of(new byte[Value.BYTES_MAX])));
    long then = api.store().current().order();
    keys.forEach(key -> put(key, Value.of("small")));

    ReadView past = CatalogRows.of(history.at(then, api.store().current()).orElseThrow());

    assertThat(
            Stream.concat(
                past.scan(KeyRange.prefix("ecs/large/")),
                keys.stream().map(key -> past.get(Key.of(key)).orElseThrow())))
        .extracting(row -> row.value().size())
        .hasSize(26)
        .containsOnly(Value.BYTES_MAX);
  }

  @Test
  void aKeyThatComesAndGoesHasAllItsLifetimes() {
    Catalog _ = createAndDelete(3);
    HistoryIndex<Versioned<Task>> history = history(Long.MAX_VALUE);
    Catalog present = createAndDelete(3);

    complete(history);

    assertExact(history, present);
  }

  @Test
  void deletedKeysCountTowardsTheLimit() {
    HistoryIndex<Versioned<Task>> history = history(2_000);
    Catalog early = createAndDelete(1);
    assertThat(indexedKeys(history, CatalogRows.of(early))).isNotEmpty();

    Catalog present = createAndDelete(10);

    assertThat(indexedKeys(history, CatalogRows.of(early))).isEmpty();
    assertExact(history, present);
  }

  /** Uses a key of which the undo log keeps nothing. */
  private Catalog createAndDelete(int times) {
    Key key = Keys.POSTED.key("flapping");
    for (int i = 0; i < times; i++) {
      put(key.text(), Value.of("new"));
      put(key.text(), Value.of("changed"));
      api.client().commit(Transaction.blind().delete(key).build()).orThrow();
    }
    return change(0);
  }

  /** Its name begins with that of the first one. */
  private void changeAnotherCluster() {
    String other = CLUSTER + "-2";
    api.call("CreateCluster", "{'clusterName': '%s'}".formatted(other));
    String _ = api.addInstance(other, "a", 100);
    api.report(other, api.run(other, "'taskDefinition': 'app'").getFirst(), "STOPPED");
  }

  private void put(String key, Value value) {
    api.client().commit(Transaction.blind().put(Key.of(key), value).build()).orThrow();
  }

  private Catalog change(int steps) {
    IntStream.range(0, steps).forEach(_ -> changes.next());
    Catalog _ = api.store().current();
    return api.store().latest();
  }

  private HistoryIndex<Versioned<Task>> history(long bytesMax) {
    HistoryIndex<Versioned<Task>> history =
        HistoryIndex.start(api.client(), api.store(), new TaskSummarizer<>(task -> task), bytesMax);
    long _ = api.store().awaitWatchers();
    return history;
  }

  private static void complete(HistoryIndex<?> history) {
    for (int batch = 0; batch < BATCHES_MAX && history.coverage().growing(); batch++) {
      history.maintain();
    }
    assertThat(history.coverage().growing()).isFalse();
  }

  private void assertExact(HistoryIndex<Versioned<Task>> history, Catalog present) {
    long oldest = history.coverage().oldest();
    assertThat(history.at(oldest - 1, present)).isEmpty();
    for (long order = oldest; order <= present.order(); order++) {
      PastCatalog<Versioned<Task>> past = history.at(order, present).orElseThrow();
      Catalog expected = stored(OrderId.of(order), present);
      assertThat(contents(past)).as("order ID %d", order).isEqualTo(contents(expected));
      Stream<Versioned<Task>> unchanged =
          present.tasks(CLUSTER).filter(task -> task.version() <= past.order());
      assertThat(Stream.concat(unchanged, past.replacedTasks(CLUSTER).stream()))
          .containsExactlyInAnyOrderElementsOf(expected.tasks(CLUSTER).toList());
      assertThat(indexedKeys(history, CatalogRows.of(expected)))
          .as("order ID %d", order)
          .isEqualTo(
              CatalogRows.of(expected).scan(KeyRange.prefix(Keys.ROOT)).map(Row::key).toList());
    }
  }

  /** The keys that the index finds if the store answers only for the archive. */
  private static List<Key> indexedKeys(HistoryIndex<?> history, ReadView snapshot) {
    List<Key> keys = snapshot.scan(KeyRange.prefix(Keys.ROOT)).map(Row::key).toList();
    Function<KeyRange, Optional<Key>> first =
        range ->
            history.firstKey(
                snapshot,
                range,
                part ->
                    part.start().startsWith(ArchiveKeys.ROOT)
                        ? keys.stream().filter(part::contains).findFirst()
                        : Optional.empty());
    return Stream.iterate(
            first.apply(KeyRange.all()),
            Optional::isPresent,
            last -> first.apply(KeyRange.from(Key.of(last.orElseThrow().text() + "\0"))))
        .map(Optional::orElseThrow)
        .toList();
  }

  private Catalog stored(OrderId order, Catalog present) {
    ReadView snapshot = api.client().snapshot(Consistency.at(order));
    List<Row> rows = snapshot.scan(KeyRange.prefix(Keys.ROOT)).toList();
    return new CatalogRows(new ScannedRows(snapshot.history(), order, rows), present);
  }

  /** One scan of the store answers all reads at its order ID. */
  private record ScannedRows(HistoryId history, OrderId order, List<Row> rows) implements ReadView {
    @Override
    public Optional<Row> get(Key key) {
      return rows.stream().filter(row -> row.key().equals(key)).findFirst();
    }

    @Override
    public Stream<Row> scan(KeyRange range) {
      return rows.stream().filter(row -> range.contains(row.key()));
    }
  }

  private static List<Object> contents(Catalog state) {
    List<InstanceState> instances = state.instanceStates(CLUSTER);
    Optional<String> first = instances.stream().findFirst().map(InstanceState::id);
    return List.of(
        instances,
        first.flatMap(id -> state.instanceState(CLUSTER, id)),
        first.map(id -> state.tasksOn(CLUSTER, id)),
        state.forPlacement(CLUSTER),
        state.clusters(),
        ServiceRecords.find(state, CLUSTER, "shop"),
        state.definitions("app"),
        state.all(NOTES),
        state.count(CLUSTER, ClusterCounter.PENDING));
  }
}
