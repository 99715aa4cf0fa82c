package dev.ordinal.batch.plan;

import static dev.ordinal.batch.plan.Samples.GRADE;
import static dev.ordinal.batch.plan.Samples.wish;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.placement.Amount;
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
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class QueuePlannerTest {
  private static final Queue STRICT = queue(false, 60, false);

  private final List<Instance> instances = new ArrayList<>();
  private final List<Job> jobs = new ArrayList<>();
  private final SortedMap<String, SortedMap<String, Amount>> held = new TreeMap<>();
  private final Map<String, String> hosts = new HashMap<>();
  private Moment now = new Moment(10);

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
      hosts.put(name + number, places[number]);
    }
    jobs.replaceAll(job -> job.name().equals(name) ? Slice.of(job, 0).started(tasks).job() : job);
  }

  private List<Turn> plan(Queue queue) {
    Backlog backlog = new Backlog();
    jobs.forEach(job -> backlog.put(new Candidate(JobState.of(job), Shape.of(job, GRADE))));
    Room room =
        new Room(Fleet.of(instances), new Amount(10, 10), held, this::residents, _ -> Map.of());
    return new QueuePlanner(queue, backlog, room, now, new Random(1)).forecast().turns();
  }

  private List<Resident> residents(String instance) {
    List<Resident> all = new ArrayList<>();
    for (Job job : jobs) {
      Slice slice = Slice.of(job, 0);
      for (int number : slice.numbers(part -> instance.equals(hosts.get(part.task())))) {
        all.add(
            new Resident(
                job,
                number,
                Shape.of(job, GRADE).need(),
                List.of(),
                slice.part(number).is(JobTask.State.STOPPING)));
      }
    }
    return all;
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
  void aVictimThatDoesNotHelpIsSpared() {
    instance("a", 0);
    jobs.add(Samples.job("large", Samples.sized(wish(1, false, 0, "x"), 3, 3), 0));
    submit("small", 1, false, 0, "x");
    runs("large", "a");
    runs("small", "a");
    jobs.add(Samples.job("urgent", Samples.sized(wish(1, false, 5, "x"), 3, 3), 2));
    Way way = Objects.requireNonNull(plan(queue(true, 60, true)).getFirst().way());
    assertThat(way.stops()).containsOnlyKeys("large");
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
  void instancesAreKeptForAJobThatHasWaitedLongUntilOthersHaveEnded() {
    instance("a", 1);
    instance("b", 1);
    submit("runs", 5, true, 0, "x");
    runs("runs", "a", "a", "b", "b", "b");
    submit("big", 3, true, 0, "x");
    submit("small", 3, false, 0, "x");
    assertThat(starts(plan(queue(true, 60, false)))).containsExactly("big 0", "small 2");
    now = new Moment(60_001);
    List<Turn> turns = plan(queue(true, 60, false));
    assertThat(starts(turns)).containsExactly("big 0", "small 1");
    assertThat(turns.getFirst().way()).isEqualTo(way("a", "a", "a"));
    assertThat(words(turns.getLast()))
        .contains("On 1 instance, too little CPU", "On 1 instance, the room is reserved");
  }

  /** Somebody who does not look at the queue, a service perhaps, would take it. */
  @Test
  void whatIsFreeOnKeptInstancesIsHeldUntilAllOfTheJobHasAPlace() {
    instance("a", 1);
    submit("runs", 2, true, 0, "x");
    runs("runs", "a", "a");
    submit("big", 3, true, 0, "x");
    submit("small", 1, false, 0, "x");
    now = new Moment(60_010);
    Turn big = plan(queue(true, 60, false)).getFirst();
    assertThat(big.held()).containsExactly(entry("a", new Amount(1, 1)));

    held.put("big", big.held());
    instances.clear();
    instance("a", 1);
    Turn later = plan(queue(true, 60, false)).getFirst();
    assertThat(later.held()).as("another place is free").containsEntry("a", new Amount(2, 2));

    held.put("big", later.held());
    assertThat(starts(plan(queue(true, 60, false)))).containsExactly("big 3", "small 0");
  }

  @Test
  void aMoreImportantJobGetsWhatIsHeldForOneBehindItAndStopsNobody() {
    instance("a", 0);
    submit("runs", 1, false, 0, "x");
    runs("runs", "a");
    submit("big", 2, true, 0, "x");
    held.put("big", new TreeMap<>(Map.of("a", new Amount(1, 1))));
    submit("urgent", 1, true, 5, "x");
    List<Turn> turns = plan(queue(true, 0, true));
    assertThat(starts(turns)).containsExactly("urgent 0", "big 0");
    assertThat(turns).as("big gives it back").allMatch(turn -> turn.held().isEmpty());
    assertThat(turns).allMatch(turn -> turn.way() == null);
  }

  @Test
  void aJobThatGivesRoomBackForAnotherDoesNotTakeItFirst() {
    instance("a", 1);
    submit("big", 2, true, 0, "x");
    held.put("big", new TreeMap<>(Map.of("a", new Amount(1, 1))));
    submit("urgent", 2, true, 5, "x");
    assertThat(starts(plan(queue(true, 0, true)))).containsExactly("urgent 0", "big 0");
  }

  private static Way way(String... instances) {
    return Way.to(List.of(instances), new TreeMap<>());
  }

  @Test
  void nothingIsKeptForAJobThatHasNoPlaceEvenAlone() {
    instance("a", 1);
    submit("runs", 1, true, 0, "x");
    runs("runs", "a");
    submit("impossible", 3, true, 0, "x");
    submit("small", 1, false, 0, "x");
    now = new Moment(1_000_000);
    assertThat(starts(plan(queue(true, 0, false)))).containsExactly("impossible 0", "small 1");
  }

  @Test
  void aJobThatIsNoGangIsHelpedAsFarAsThatCanBe() {
    instance("a", 1);
    submit("runs", 2, false, 0, "x");
    runs("runs", "a", "a");
    submit("wide", 9, false, 5, "x");
    assertThat(plan(queue(true, 60, false)).getFirst().way()).isNull();
    SortedMap<String, SortedSet<Integer>> stops = new TreeMap<>();
    stops.put("runs", new TreeSet<>(List.of(0, 1)));
    assertThat(plan(queue(true, 60, true)).getFirst().way())
        .isEqualTo(Way.to(List.of("a", "a", "a"), stops));
    now = new Moment(60_010);
    assertThat(plan(queue(true, 60, false)).getFirst().way()).isEqualTo(way("a", "a", "a"));
  }

  @Test
  void onlyWhatIsMissingIsTakenFromLessImportantJobsTheYoungestFirst() {
    instance("a", 0);
    instance("b", 1);
    submit("old", 1, false, 0, "x");
    submit("young", 2, false, 0, "x");
    submit("equal", 1, false, 5, "x");
    submit("urgent", 2, true, 5, "x");
    runs("old", "a");
    runs("young", "a", "a");
    runs("equal", "a");
    Turn urgent = plan(queue(true, 60, true)).getFirst();
    SortedMap<String, SortedSet<Integer>> stops = new TreeMap<>();
    stops.put("young", new TreeSet<>(List.of(0)));
    assertThat(urgent.way()).isEqualTo(Way.to(List.of("a", "b"), stops));

    jobs.replaceAll(
        job -> job.name().equals("young") ? Slice.of(job, 0).yielding(List.of(0)).job() : job);
    assertThat(plan(queue(true, 60, true)).getFirst().way())
        .as("once that is to end, nothing else is stopped")
        .isEqualTo(way("a", "b"));
  }

  @Test
  void nobodyIsStoppedForAJobThatWouldHaveNoPlaceThen() {
    instance("a", 0);
    submit("runs", 2, false, 0, "x");
    runs("runs", "a", "a");
    submit("urgent", 3, true, 5, "x");
    assertThat(plan(queue(true, 60, true)).getFirst().way()).isNull();
  }
}
