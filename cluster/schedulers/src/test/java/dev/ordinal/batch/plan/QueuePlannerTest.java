package dev.ordinal.batch.plan;

import static dev.ordinal.batch.plan.Samples.GRADE;
import static dev.ordinal.batch.plan.Samples.wish;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class QueuePlannerTest {
  private static final Queue STRICT = queue(false, 60, false);

  private final List<Instance> instances = new ArrayList<>();
  private final List<Job> jobs = new ArrayList<>();
  private final Map<String, List<String>> ready = new HashMap<>();

  private static Queue queue(boolean backfill, long patienceSeconds, boolean preemption) {
    return new Queue(backfill, patienceSeconds, preemption, Collections.emptySortedMap());
  }

  private void instance(String id, long places) {
    instances.add(
        new Instance(
            id,
            true,
            new Instance.Agent(true, "1", "", 0),
            new Free(places, places, new TreeSet<>()),
            new TreeMap<>(),
            new TreeMap<>()));
  }

  /** Each is younger than those before it. */
  private void submit(String name, int count, boolean gang, int priority, String share) {
    jobs.add(Samples.job(name, wish(count, gang, priority, share), jobs.size()));
  }

  /** The tasks of a job run on these instances, whose free places are others. */
  private void runs(String name, String... places) {
    SortedMap<Integer, String> tasks = new TreeMap<>();

    for (int number = 0; number < places.length; number++) {
      tasks.put(number, name + number);
    }
    jobs.replaceAll(job -> job.name().equals(name) ? Slice.of(job, 0).started(tasks).job() : job);
  }

  private List<Turn> plan(Queue queue) {
    Backlog backlog = new Backlog();
    jobs.forEach(job -> backlog.put(new Candidate(JobState.of(job), Shape.of(job, GRADE))));
    ClusterView room =
        new PlainClusterView(Fleet.of(instances), new Resources(10, 10, 0), ready, 10);
    return new QueuePlanner(queue, backlog, room, new Random(1)).forecast().turns();
  }

  private static String words(Turn turn) {
    return WaitWords.line(turn.reason().orElseThrow());
  }

  /** {@code NAME STARTS} for each turn. */
  private static List<String> starts(List<Turn> turns) {
    return turns.stream()
        .map(turn -> turn.candidate().job().name() + " " + turn.places().size())
        .toList();
  }

  @Test
  void priorityComesFirstThenTheShareThatHasLeastThenAge() {
    instance("a", 10);
    submit("old", 2, true, 0, "x");
    submit("young", 2, true, 0, "x");
    submit("other", 1, true, 0, "y");
    submit("urgent", 1, true, 5, "x");
    assertThat(starts(plan(Queue.USUAL)))
        .containsExactly("urgent 1", "other 1", "old 2", "young 2");
  }

  @Test
  void sharesGetTasksByTheirWeights() {
    instance("a", 4);
    instance("b", 2);
    submit("many", 10, false, 0, "heavy");
    submit("more", 10, false, 0, "light");
    SortedMap<String, Integer> weights = new TreeMap<>();
    weights.put("heavy", 2);
    assertThat(starts(plan(new Queue(true, 60, false, weights))))
        .containsExactly("many 4", "more 2");
  }

  @Test
  void tasksThatRunCountForTheirShare() {
    instance("a", 2);
    submit("runs", 2, false, 0, "x");
    runs("runs", "a", "a");
    submit("older", 2, false, 0, "x");
    submit("younger", 2, false, 0, "y");
    assertThat(starts(plan(Queue.USUAL))).containsExactly("younger 2", "older 0");
  }

  @Test
  void aGangStartsWholeOrLeavesItsPlacesToOthers() {
    instance("a", 2);
    instance("b", 1);
    submit("gang", 4, true, 0, "x");
    submit("small", 3, true, 0, "x");
    List<Turn> turns = plan(Queue.USUAL);
    assertThat(starts(turns)).containsExactly("gang 0", "small 3");
    assertThat(words(turns.getFirst()))
        .contains("room for 3 of 4 tasks", "On 2 instances, too little CPU");
  }

  @Test
  void withoutBackfillNobodyPassesAJobThatHasNoPlace() {
    instance("a", 3);
    submit("first", 1, true, 0, "x");
    submit("gang", 4, true, 0, "x");
    submit("small", 1, true, 0, "y");
    submit("late", 1, true, 0, "x");
    List<Turn> turns = plan(STRICT);
    assertThat(starts(turns)).containsExactly("first 1", "small 1", "gang 0", "late 0");
    assertThat(turns.getLast().reason()).contains(new WaitReason.Behind("gang"));
  }

  @Test
  void aJobThatIsNoGangStartsAsFarAsItCan() {
    instance("a", 3);
    submit("wide", 5, false, 0, "x");
    List<Turn> turns = plan(Queue.USUAL);
    assertThat(turns.getFirst().places()).containsOnlyKeys(0, 1, 2).containsValue("a");
    assertThat(turns.getFirst().reason()).containsInstanceOf(WaitReason.NoPlace.class);
  }

  @Test
  void aGangStartsInItsReservedSlotsAndInFreeRoom() {
    instance("a", 0);
    instance("b", 2);
    submit("small", 1, false, 0, "x");
    submit("gang", 3, true, 0, "x");
    ready.put("gang", List.of("a"));
    assertThat(plan(Queue.USUAL).getLast().claim()).isEqualTo(Turn.Claim.ROOM);
    ready.put("gang", List.of("a", "a"));
    assertThat(plan(Queue.USUAL).getLast().places().values()).containsExactly("a", "a", "b");
  }

  @Test
  void aJobThatNeverFitsClaimsNothing() {
    instance("a", 0);
    jobs.add(Samples.job("huge", Samples.sized(wish(1, false, 0, "x"), 11, 1), 0));
    submit("small", 1, false, 0, "x");
    assertThat(plan(Queue.USUAL))
        .map(Turn::claim)
        .containsExactly(Turn.Claim.NOTHING, Turn.Claim.ROOM);
  }

  @Test
  void precedenceComesBeforePriority() {
    instance("a", 1);
    submit("urgent", 1, false, 1_000, "x");
    jobs.add(Samples.job("higher", wish(1, false, 0, "x").withPrecedence(101), 1));
    assertThat(starts(plan(Queue.USUAL))).containsExactly("higher 1", "urgent 0");
  }
}
