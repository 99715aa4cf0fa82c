package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.kit.WaitingTask;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Submissions;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a policy can wish for, on one instance where four tasks fit. */
class WishesTest {
  private static final Choice FIRST = fitting -> fitting.stream().findFirst();
  private static final Shelf<Work> WORK = Shelf.user("jobs", Work.class);
  private static final TaskQueue QUEUE = new TaskQueue("default", "mine");
  private static final Submission HELLO = Submission.of("hello");
  private static final Policy IN_ORDER =
      Policy.ofWaiting((_, waiting) -> waiting.stream().map(task -> task.run(FIRST)).toList());

  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  record Work(String name, boolean started) {}

  @BeforeEach
  void prepare() {
    cluster.addInstances(1, 1_024, 1_024);
    cluster.define("hello", 256, 64);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aWishSetsCommandEnvironmentSizeAndTags() {
    Wish wish =
        run("one")
            .withCommand("echo", "a b")
            .withEnvironment("SEED", "7")
            .withSize(100, 200)
            .withTag("team", "x");
    cluster.schedule("mine", _ -> List.of(wish));
    cluster.settle();
    assertTheTaskHasItsSettings();
  }

  @Test
  void aRowOfTheQueueSetsThemToo() {
    put(
        "one",
        "{'definition': 'hello', 'command': ['echo', 'a b'], 'environment': {'SEED': '7'},"
            + " 'cpu': 100, 'memory': 200, 'gpus': 0, 'tags': {'team': 'x'}}");
    cluster.schedule("mine", IN_ORDER);
    cluster.settle();
    assertTheTaskHasItsSettings();
  }

  private void assertTheTaskHasItsSettings() {
    Task task = cluster.running().getFirst();
    Task.Overrides.OfContainer container = task.overrides().containerOverrides().getFirst();
    assertThat(task).returns("100", Task::cpu).returns("200", Task::memory);
    assertThat(container.command()).containsExactly("echo", "a b");
    assertThat(container.environment())
        .containsExactly(new ContainerDefinition.KeyValuePair("SEED", "7"));
    assertThat(cluster.catalog().tags(new ResourceName(Realm.Kind.TASK, "default", task.id())))
        .containsExactly(new Tag("team", "x"));
  }

  @Test
  void aWishThatIsInvalidOrDeclinedHoldsNoOtherBack() {
    List<Wish> wishes =
        List.of(
            run("size").withSize(-1, 5),
            run("tag").withTag("aws:x", ""),
            run("row").deleting(WORK, "a/b"),
            run("long").withCommand("x".repeat(9_000)),
            run("gang").times(5).allOrNone(),
            run("large").withSize(2_000, 5),
            Wish.run("picky", "hello", _ -> Optional.empty()),
            run("good"));
    SimulatedScheduler scheduler = cluster.schedule("mine", _ -> wishes);
    cluster.settle();
    assertThat(cluster.running()).hasSize(1);
    assertThat(scheduler.waiting())
        .containsOnlyKeys("size", "tag", "row", "long", "gang", "large", "picky");
  }

  @Test
  void aWishThatExceedsATransactionHoldsNoOtherBack() {
    Wish.Run huge = run("huge").times(3);
    for (int row = 0; row < 80; row++) {
      huge = huge.updating(WORK, "row-" + row, new Work("x".repeat(60_000), true));
    }
    List<Wish> wishes = List.of(run("before"), huge, run("after"));
    SimulatedScheduler scheduler = cluster.schedule("mine", _ -> wishes);
    cluster.advanceUntil(() -> cluster.running().size() == 2 && !scheduler.waiting().isEmpty());
    assertThat(scheduler.waiting()).containsOnlyKeys("huge");
    assertThat(cluster.catalog().all(WORK)).isEmpty();
  }

  @Test
  void aFullQueueTakesOnlyReplacements() {
    for (List<Integer> some : Lists.partition(IntStream.range(0, 10_000).boxed().toList(), 2_500)) {
      cluster.store().update(draft -> some.forEach(name -> QUEUE.put(draft, "t" + name, HELLO)));
    }
    assertThatThrownBy(() -> submit("more", HELLO)).hasMessageContainingAll("10000", "mine");
    submit("t0", HELLO.withPriority(1));
    cluster.submit("other", "more", HELLO);
    assertThat(Submissions.count(cluster.catalog())).isEqualTo(10_001);
  }

  @Test
  void rivalsStartTheWorkOfARowOnceAndChangeItInThatTransaction() {
    Policy policy =
        seen ->
            seen.all(WORK).stream()
                .filter(row -> !row.started())
                .<Wish>map(row ->
                    run(row.name()).times(2).updating(WORK, row.name(), new Work(row.name(), true)))
                .toList();
    cluster.schedule("mine", policy);
    cluster.schedule("rival", policy);
    cluster.settle();
    List<Long> starts = new ArrayList<>();
    cluster.onCommit(record -> {
      if (record.changes().stream().anyMatch(change -> Keys.TASKS.has(change.key()))) {
        starts.add(record.order().value());
      }
    });

    cluster.store().update(draft -> draft.put(WORK, "a", new Work("a", false)));
    cluster.settle();

    assertThat(cluster.tasks()).hasSize(2);
    assertThat(cluster.catalog().all(WORK)).containsExactly(new Work("a", true));
    assertThat(WORK.version(cluster.catalog(), "a")).isEqualTo(starts.getFirst());
  }

  @Test
  void aTaskThatIsWithdrawnDuringTheDecisionDoesNotStart() {
    submit("one", HELLO);
    cluster.schedule(
        "mine",
        Policy.ofWaiting((seen, waiting) -> {
          waiting.forEach(
              task -> cluster.store().update(draft -> QUEUE.withdraw(draft, task.name())));
          return IN_ORDER.wishes(seen, waiting);
        }));
    cluster.settle();
    assertThat(cluster.tasks()).isEmpty();
  }

  @Test
  void aWishChangesNoRowOfOrdinal() {
    assertThatThrownBy(() -> run("a").deleting(new Shelf<>("jobs", Work.class), "a"))
        .hasMessageContaining("Shelf.user");
  }

  @Test
  void theQueueIsOrderedByPriorityAndAgeAndKeepsWhatHasNoRoom() {
    Submission shared =
        HELLO.with(
            TaskSpec.NONE
                .withSize(0, 8)
                .withGpus(GpuNeed.share(250).ofModels(List.of("T4")))
                .withEnvironment("EMPTY", ""));
    submit("old", HELLO);
    submit("new", HELLO);
    submit("gpu", shared);
    submit("urgent", HELLO.times(3).withPriority(1));
    assertThat(waiting())
        .extracting(WaitingTask::name)
        .containsExactly("urgent", "old", "new", "gpu");
    assertThat(waiting().getLast().submission()).isEqualTo(shared);

    SimulatedScheduler scheduler = cluster.schedule("mine", IN_ORDER);
    cluster.settle();
    assertThat(waiting()).extracting(WaitingTask::name).containsExactly("new", "gpu");
    assertThat(scheduler.waiting().get("new")).contains("too little CPU");

    cluster.define("hello", 0, 64);
    cluster.settle();
    assertThat(cluster.running()).as("with the newest revision").hasSize(5);
  }

  @Test
  void eachRowOfTheQueueThatCannotStartHasItsReason() {
    SimulatedScheduler scheduler = cluster.schedule("mine", IN_ORDER);
    put("text", "no JSON");
    put("empty", "{}");
    put("typo", "{'definition': 'hello', 'memroy': 5}");
    put("word", "{'definition': 'hello', 'cpu': 'much'}");
    put("half", "{'definition': 'hello', 'cpu': 0.5}");
    put("unknown", "{'definition': 'helo'}");
    put("in/folder", "{'definition': 'hello'}");
    submit("twice", HELLO);
    cluster.settle();
    submit("twice", HELLO);
    cluster.settle();

    assertThat(cluster.tasks()).hasSize(1);
    Map.of(
            "text",
            "token",
            "empty",
            "'definition' is missing",
            "typo",
            "no field 'memroy'",
            "word",
            "field 'cpu'",
            "half",
            "whole number",
            "unknown",
            "no task definition helo",
            "in/folder",
            "not a valid name",
            "twice",
            "has run already")
        .forEach((name, words) -> assertThat(scheduler.waiting().get(name)).contains(words));
  }

  private static Wish.Run run(String name) {
    return Wish.run(name, "hello", FIRST);
  }

  private List<WaitingTask> waiting() {
    return QUEUE.waiting(cluster.catalog());
  }

  private void submit(String name, Submission submission) {
    QUEUE.submit(cluster.store(), name, submission);
  }

  private void put(String name, String json) {
    Key key = Key.of("ecs/submitted/default/mine/" + name);
    cluster
        .client()
        .commit(Transaction.blind().put(key, Value.of(json.replace('\'', '"'))).build())
        .orThrow();
  }
}
