package dev.ordinal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionId;
import dev.ordinal.client.Value;
import dev.ordinal.engine.commit.LaunchTransaction;
import dev.ordinal.engine.planning.ItemPlanner;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.scheduler.chain.Obstacle;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The engine on a real store. Each test has a cluster of its own, whose instances have 1,000 CPU
 * units.
 */
class EngineIT {
  private static final Shelf<Note> NOTES = new Shelf<>("notes", Note.class);
  private static final Where FIRST_FIT = new Where.Chosen(all -> Optional.of(all.getFirst()));
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

  private static TestManager manager;
  private static EcsClient ecs;
  private static OrdinalClient client;
  private static ClusterStore store;
  private static int clusters;

  private final String cluster = "c" + clusters++;
  private final List<Outcome> outcomes = new ArrayList<>();

  record Note(String text) {}

  @BeforeAll
  static void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    client = OrdinalClient.builder(manager.storeAddresses()).build();
    store = new ClusterStore(client);
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'app', 'containerDefinitions': [{'name': 'app', 'image': 'a', 'memory': 4}]}");
  }

  @AfterAll
  static void stop() {
    store.close();
    client.close();
    manager.close();
  }

  private void instances(int count) {
    ecs.call("CreateCluster", "{'clusterName': '%s'}".formatted(cluster));
    for (int index = 0; index < count; index++) {
      ecs.call(
          "RegisterContainerInstance",
          """
          {'cluster': '%s', 'totalResources': [
            {'name': 'CPU', 'type': 'INTEGER', 'integerValue': 1000},
            {'name': 'GPU', 'type': 'STRINGSET', 'stringSetValue': ['0', '1', '2', '3']},
            {'name': 'MEMORY', 'type': 'INTEGER', 'integerValue': 100000}]}
          """
              .formatted(cluster));
    }
    Transaction.Builder agents = Transaction.blind();
    store
        .current()
        .fleet(cluster)
        .instances()
        .forEach(each ->
            agents.put(Key.of("ecs/agents/" + cluster + "/" + each.id()), Value.of("test")));
    var _ = store.atLeast(client.commit(agents.build()).orThrow().order().value());
  }

  private String instance(int index) {
    return store.latest().fleet(cluster).instances().get(index).id();
  }

  private NewTask task(String id, int cpu) {
    return task(id, cpu, "true");
  }

  private NewTask task(String id, int cpu, String command) {
    TaskDefinition definition = store.latest().usableDefinition("app");
    var container = new Task.Overrides.OfContainer("app", List.of(command), null, cpu, null, null);
    TaskTemplate template =
        TaskTemplate.of(cluster, definition, PlacementRules.of("test", definition), null);
    return new NewTask(template.with(new Task.Overrides(List.of(container), null)), id, FIRST_FIT);
  }

  private static EngineSettings settings(
      int batch, int alternatives, EngineSettings.Detection detection) {
    return new EngineSettings(batch, alternatives, 4, 1_000, detection, false);
  }

  private Round round(int batch, int alternatives) {
    return round(settings(batch, alternatives, EngineSettings.Detection.RESOURCE));
  }

  private Round round(EngineSettings settings) {
    return engine()
        .round(
            cluster,
            settings,
            new RoundListener() {
              @Override
              public void answered(Outcome outcome, long latencyNanos) {
                outcomes.add(outcome);
              }
            });
  }

  private static Engine engine() {
    return new Engine(store, manager.realm(), CLOCK, new Random(1));
  }

  private void rivalStarts(int cpu) {
    Round rival = engine().round(cluster);
    assertThat(rival.offer(WorkItem.of(task("rival", cpu)))).isEmpty();
    assertThat(rival.finish()).hasOnlyElementsOfType(ItemResult.Committed.class);
  }

  private String note(Catalog seen) {
    return seen.on(NOTES, cluster).map(Note::text).orElse("");
  }

  private WorkItem appending(WorkItem item) {
    return item.writing((draft, _) -> draft.put(NOTES, cluster, new Note(note(draft) + "x")));
  }

  @Test
  void onlyTheRefusedItemOfATransactionIsPlannedAgain() {
    instances(3);
    Round round = round(100, 1);
    assertThat(round.offer(WorkItem.of(task("a", 600)))).isEmpty();
    assertThat(round.offer(WorkItem.of(task("b", 600)))).isEmpty();
    rivalStarts(600);
    assertThat(round.finish())
        .hasOnlyElementsOfType(ItemResult.Committed.class)
        .map(ItemResult::attempts)
        .containsExactly(2, 1);
    assertThat(outcomes).hasSize(2);
  }

  @Test
  void aRoundWithoutConflictsNamesAlternativesOnlyAfterARefusal() {
    instances(3);
    Round round = round(100, 3);
    for (int index = 0; index < 30; index++) {
      var _ = round.offer(WorkItem.of(task("small" + index, 1)));
    }
    var _ = round.finish();
    List<Task> named = new ArrayList<>();
    var _ =
        round.offer(
            appending(WorkItem.of(new NewTask(task("a", 600).template(), "a")))
                .writing((_, tasks) -> named.addAll(tasks)));
    assertThat(named).hasSize(1);

    store.update(draft -> draft.put(NOTES, cluster, new Note("rival")));

    assertThat(round.finish()).map(ItemResult::attempts).containsExactly(2);
    assertThat(named).hasSize(1 + 3);
  }

  @Test
  void aRoundDrawsAmongEqualGpusOnlyAfterAConflict() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'gpu', 'containerDefinitions': [{'name': 'app', 'image': 'a', 'memory': 4,
          'resourceRequirements': [{'type': 'GPU', 'value': '1'}]}]}
        """);
    instances(16);
    Round round = round(100, 1);
    assertThat(IntStream.range(0, 8).mapToObj(each -> gpuTakenOn(each, round))).containsOnly("0");

    var _ = round.offer(WorkItem.of(task("a", 600)));
    rivalStarts(600);
    assertThat(round.finish()).map(ItemResult::attempts).containsExactly(2);

    assertThat(IntStream.range(8, 16).mapToObj(each -> gpuTakenOn(each, round)).distinct())
        .hasSizeGreaterThan(1);
  }

  private String gpuTakenOn(int instance, Round round) {
    TaskDefinition definition = store.latest().usableDefinition("gpu");
    TaskTemplate template =
        TaskTemplate.of(cluster, definition, PlacementRules.of("test", definition), null);
    Where there = new Where.On(List.of(instance(instance)));
    var _ = round.offer(WorkItem.of(new NewTask(template, "gpu" + instance, there)));
    return ((ItemResult.Committed) round.finish().getFirst())
        .tasks()
        .getFirst()
        .gpuIds()
        .getFirst();
  }

  @Test
  void theRowsOfAnItemNameTheInstanceThatTheStoreChose() {
    instances(2);
    Round round = round(100, 2);
    var _ =
        round.offer(
            WorkItem.of(task("a", 600))
                .writing((draft, tasks) ->
                    draft.put(NOTES, cluster, new Note(tasks.getFirst().instanceId()))));
    rivalStarts(600);
    assertThat(round.finish()).map(ItemResult::attempts).containsExactly(1);
    assertThat(note(store.latest())).isEqualTo(instance(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aGangThatLosesAPlaceStartsNoTaskAndHindersNoOtherItem(int alternatives) {
    instances(2);
    Round round = round(100, alternatives);
    assertThat(round.offer(WorkItem.of(task("small", 1)))).isEmpty();
    assertThat(round.offer(WorkItem.of("gang", List.of(task("a", 600), task("b", 600))))).isEmpty();
    rivalStarts(600);
    assertThat(round.finish().getLast())
        .isInstanceOfSatisfying(
            ItemResult.Blocked.class,
            blocked ->
                assertThat(blocked.why().obstacles().values())
                    .containsExactly(Obstacle.CPU, Obstacle.CPU));
    assertThat(store.latest().tasks(cluster, "test"))
        .map(Task::id)
        .containsExactly("rival", "small");
  }

  @Test
  void aPremiseThatFailsBeforeTheCommitMakesItsItemObsolete() {
    instances(1);
    Round round = round(100, 1);
    assertThat(round.offer(WorkItem.of(task("a", 1)).onlyIf(seen -> note(seen).isEmpty())))
        .isEmpty();
    store.update(draft -> draft.put(NOTES, cluster, new Note("new")));
    assertThat(round.offer(WorkItem.of(task("b", 1)).onlyIf(seen -> note(seen).equals("new"))))
        .isEmpty();
    assertThat(round.finish())
        .hasExactlyElementsOfTypes(ItemResult.Obsolete.class, ItemResult.Committed.class);
    assertThat(outcomes).hasSize(1);
  }

  @Test
  void anItemSeesTheWritesOfTheItemsBeforeIt() {
    instances(1);
    Round round = round(100, 1);
    assertThat(round.offer(appending(WorkItem.of("row", List.of())))).isEmpty();
    assertThat(round.offer(appending(WorkItem.of("row", List.of())))).isEmpty();
    assertThat(round.offer(WorkItem.of(task("a", 1)).onlyIf(seen -> note(seen).equals("xx"))))
        .isEmpty();
    assertThat(round.offer(WorkItem.of(task("a", 1))))
        .containsInstanceOf(ItemResult.Obsolete.class);
    assertThat(round.finish()).map(ItemResult::attempts).containsExactly(1, 1, 1, 0);
  }

  @Test
  void onlyItsHolderUsesAReservation() {
    instances(1);
    PreemptionRequest request =
        new PreemptionRequest("test", task("b", 600).template(), 1, false, Where.BEST, _ -> true);
    assertThat(
            engine()
                .preemption(cluster)
                .reserve(request, new PreemptionOptions(PreemptionOptions.Scope.NONE, true)))
        .isTrue();
    Round round = round(100, 1);
    assertThat(round.offer(WorkItem.of(task("a", 600))))
        .containsInstanceOf(ItemResult.Blocked.class);
    assertThat(round.offer(WorkItem.of(task("b", 600)).usingReservation("test"))).isEmpty();
    assertThat(round.finish().getLast()).isInstanceOf(ItemResult.Committed.class);
    assertThat(round.fleet().instances().getFirst().free().cpu()).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"400, 1", "100, 8000"})
  void transactionsAreCutAtTheLimitsOfTheStore(int tasks, int characters) {
    instances(2);
    Round round = round(10_000, 2);
    for (int index = 0; index < tasks; index++) {
      assertThat(round.offer(WorkItem.of(task("t" + index, 1, "€".repeat(characters))))).isEmpty();
    }
    assertThat(round.finish()).hasSize(tasks).hasOnlyElementsOfType(ItemResult.Committed.class);
    assertThat(outcomes).hasSize(2);
  }

  @Test
  void aTransactionThatTheStoreDidNotJudgeFailsThePipeline() {
    instances(1);
    Stepped scheduler = new Stepped(EngineSettings.DEFAULT, List.of(WorkItem.of(task("a", 1))));
    scheduler.pipeline.plan();
    scheduler.pipeline.flush();
    assertThatThrownBy(() ->
            scheduler.pipeline.answered(
                scheduler.unsent.remove(),
                new Outcome.Unknown(Optional.of(new TransactionId(1, 1)), "lost")))
        .hasMessageContaining("did not answer");
  }

  @ParameterizedTest
  @CsvSource({"1, RESOURCE", "2, RESOURCE", "7, RESOURCE", "3, INSTANCE", "3, JOURNAL"})
  void oneSchedulerPlacesLikeASequentialOneWhateverIsDelayed(
      int batch, EngineSettings.Detection detection) {
    instances(6);
    Random random = new Random(batch);
    int[] used = new int[6];
    List<WorkItem> items = new ArrayList<>();
    Map<String, String> expected = new TreeMap<>();
    for (int index = 0; index < 60; index++) {
      String id = "t" + index;
      int cpu = random.nextInt(1, 300);
      items.add(WorkItem.of(task(id, cpu)));
      IntStream.range(0, used.length)
          .filter(each -> used[each] + cpu <= 1_000)
          .findFirst()
          .ifPresent(first -> {
            used[first] += cpu;
            expected.put(id, instance(first));
          });
    }
    Stepped scheduler = new Stepped(settings(batch, 2, detection), items);
    run(List.of(scheduler), random);
    assertThat(places(scheduler.started()))
        .isEqualTo(expected)
        .isEqualTo(places(store.current().tasks(cluster, "test").stream()));
    assertThat(scheduler.results).hasSize(60).allMatch(result -> result.attempts() <= 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void competingSchedulersCommitEachItemOnceAndWhole(int seed) {
    instances(6);
    Random random = new Random(seed);
    List<WorkItem> items = new ArrayList<>();
    for (int index = 0; index < 30; index++) {
      String name = "i" + index;
      WorkItem item =
          WorkItem.of(
              name,
              IntStream.range(0, random.nextInt(1, 4))
                  .mapToObj(each -> task(name + "-" + each, random.nextInt(1, 300)))
                  .toList());
      items.add(random.nextBoolean() ? appending(item) : item);
    }
    List<Stepped> schedulers = new ArrayList<>();
    for (int alternatives = 1; alternatives <= 3; alternatives++) {
      Collections.shuffle(items, random);
      schedulers.add(
          new Stepped(settings(seed * 2, alternatives, EngineSettings.Detection.RESOURCE), items));
    }
    run(schedulers, random);
    Catalog end = store.current();
    assertThat(places(schedulers.stream().flatMap(Stepped::started)))
        .isEqualTo(places(end.tasks(cluster, "test").stream()));
    List<WorkItem> done =
        items.stream().filter(item -> end.hasTask(cluster, item.name() + "-0")).toList();
    assertThat(done)
        .flatMap(WorkItem::tasks)
        .map(NewTask::id)
        .hasSameElementsAs(end.tasks(cluster, "test").stream().map(Task::id).toList());
    assertThat(done).filteredOn(item -> item.changes() != null).hasSize(note(end).length());
    for (Stepped scheduler : schedulers) {
      scheduler.pipeline.observe(end);
      assertThat(scheduler.results).hasSameSizeAs(items);
      assertThat(scheduler.pipeline.fleet().instances()).isEqualTo(end.fleet(cluster).instances());
    }
  }

  @Test
  void aSchedulerAvoidsTheInstancesThatARivalIsFilling() {
    instances(40);
    EngineSettings settings = settings(100, 1, EngineSettings.Detection.RESOURCE);
    Stepped own = new Stepped(settings, List.of(WorkItem.of(task("first", 1))));
    own.pipeline.plan();
    Stepped rival = new Stepped(settings, anywhere("rival"));
    run(List.of(rival), new Random(1));

    own.pipeline.observe(store.current());
    anywhere("own").forEach(own.pipeline::submit);
    run(List.of(own), new Random(1));

    assertThat(own.started().filter(task -> !task.id().equals("first")).map(Task::instanceId))
        .hasSize(20)
        .doesNotContainAnyElementsOf(places(rival.started()).values());
  }

  private List<WorkItem> anywhere(String prefix) {
    return IntStream.range(0, 20)
        .mapToObj(index -> WorkItem.of(new NewTask(task(prefix, 1).template(), prefix + index)))
        .toList();
  }

  private static Map<String, String> places(Stream<Task> tasks) {
    return tasks.collect(Collectors.toMap(Task::id, Task::instanceId));
  }

  private static void run(List<Stepped> schedulers, Random random) {
    for (int step = 0; !schedulers.stream().allMatch(each -> each.pipeline.isIdle()); step++) {
      assertThat(step).as("steps").isLessThan(100_000);
      schedulers.get(random.nextInt(schedulers.size())).step(random);
    }
  }

  /** A pipeline whose commits, answers and catalogs are delayed at random. */
  private final class Stepped implements LaunchPipeline.Output {
    final LaunchPipeline pipeline;
    final Deque<LaunchTransaction> unsent = new ArrayDeque<>();
    final List<Runnable> deliveries = new ArrayList<>();
    final List<ItemResult> results = new ArrayList<>();

    Stepped(EngineSettings settings, List<WorkItem> items) {
      Catalog seen = store.current();
      ItemPlanner planner =
          new ItemPlanner(cluster, settings, seen.arnFormat(manager.realm()), CLOCK, new Random(1));
      pipeline = new LaunchPipeline(planner, seen, this);
      items.forEach(pipeline::submit);
    }

    void step(Random random) {
      int action = random.nextInt(4);
      if (action == 0) {
        pipeline.plan();
        pipeline.flush();
      } else if (action == 1 && !unsent.isEmpty()) {
        LaunchTransaction transaction = unsent.remove();
        Outcome outcome = client.commit(transaction.build(Map.of()));
        Catalog after = store.current();
        deliveries.add(() -> pipeline.answered(transaction, outcome));
        deliveries.add(() -> pipeline.observe(after));
      } else if (action == 2 && !deliveries.isEmpty()) {
        deliveries.remove(random.nextInt(deliveries.size())).run();
      }
    }

    Stream<Task> started() {
      return results.stream()
          .flatMap(result ->
              result instanceof ItemResult.Committed done ? done.tasks().stream() : Stream.empty());
    }

    @Override
    public void send(LaunchTransaction transaction) {
      unsent.add(transaction);
    }

    @Override
    public void ended(long number, ItemResult result) {
      results.add(result);
    }
  }
}
