package dev.ordinal.placer.model;

import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Strategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Draws calls. Many repeat the needs of an earlier one, so that lines form. */
final class RandomOrders {
  private static final List<Strategy> STRATEGIES =
      List.of(
          Strategy.RANDOM,
          new Strategy(Strategy.Kind.PACK, "", ""),
          new Strategy(Strategy.Kind.PACK, "cpu", ""),
          new Strategy(Strategy.Kind.SPREAD, "", ""),
          new Strategy(Strategy.Kind.SPREAD, "memory", ""),
          new Strategy(Strategy.Kind.SPREAD, "", "zone"));
  private static final List<Affinity> AFFINITIES =
      List.of(
          Affinity.NONE,
          Affinity.NONE,
          new Affinity(Affinity.Kind.TOGETHER, ""),
          new Affinity(Affinity.Kind.TOGETHER, "zone"),
          new Affinity(Affinity.Kind.APART, ""),
          new Affinity(Affinity.Kind.APART, "zone"));

  private final Dice dice;
  private final List<Job> earlier = new ArrayList<>();

  /** How often in a hundred a job has each kind of demand, and a call reserves. */
  private final int demanding;

  private final int reserving;
  private int arrivals;

  RandomOrders(Dice dice) {
    this.dice = dice;
    this.demanding = dice.pick(List.of(0, 10, 20, 35));
    this.reserving = dice.pick(List.of(0, 30, 60, 100));
  }

  Order next() {
    int tasks = dice.percent(30) ? dice.between(2, 3) : 1;
    boolean isUniform = tasks == 1 || dice.percent(60);
    Job first = isUniform && !earlier.isEmpty() && dice.percent(40) ? dice.pick(earlier) : null;
    List<Job> jobs = new ArrayList<>(List.of(first == null ? job(isUniform) : first));
    earlier.add(jobs.getFirst());
    while (jobs.size() < tasks) {
      jobs.add(isUniform ? jobs.getFirst() : job(false));
    }
    return new Order(
        ++arrivals,
        IntStream.range(0, tasks).mapToObj(i -> jobs.get(i).named(key(i))).toList(),
        tasks == 1 ? Affinity.NONE : dice.pick(AFFINITIES),
        dice.pick(List.of(0, 0, 0, 1, 2)),
        dice.pick(List.of(0L, 1_500L, 86_400_000L, 86_400_000L, 86_400_000L)),
        dice.percent(reserving));
  }

  /** A call of the lowest priority that takes little, and so could overtake all others. */
  Order small() {
    Job.Choice anywhere = new Job.Choice("", null, List.of(), Strategy.RANDOM);
    int arrival = ++arrivals;
    Job job = new Job(key(0), Map.of("cpu", 1L), anywhere, wants(true), false);
    return new Order(arrival, List.of(job), Affinity.NONE, 0, 0, false);
  }

  private String key(int task) {
    return "task/%d-%d".formatted(arrivals, task);
  }

  private Job job(boolean mayChoose) {
    long cpu = dice.between(1, 4);
    Map<String, Long> size =
        dice.percent(40)
            ? Map.of("cpu", cpu, "memory", dice.pick(List.of(1L, 3L)))
            : Map.of("cpu", cpu);
    Job.Choice choice =
        new Job.Choice(
            dice.percent(25) ? dice.pick(List.copyOf(Job.SELECTORS.keySet())) : "",
            dice.percent(15) ? List.of(dice.machine(), dice.machine()) : null,
            dice.percent(10) ? List.of(dice.machine(), dice.machine()) : List.of(),
            dice.pick(STRATEGIES));
    return new Job("", size, choice, wants(mayChoose), dice.percent(15));
  }

  /**
   * The placer does not revise its choice among the candidates of a demand. So in a gang of unequal
   * tasks, which must not {@code mayChoose}, all choices are equally good.
   */
  private List<Job.Want> wants(boolean mayChoose) {
    int count = dice.between(1, 2);
    List<Job.Want> kinds =
        List.of(
            new Job.Want(dice.between(1, 3), 1, List.of("quota/0")),
            mayChoose
                ? new Job.Want(1, count, List.of("quota/1", "quota/2", "quota/3"))
                : new Job.Want(1, 1, List.of("quota/1")),
            new Job.Want(0, 1, mayChoose ? List.of("lock/0", "lock/1") : List.of("lock/0")),
            new Job.Want(mayChoose ? dice.between(1, 2) : 2, count, List.of("gpu/{name}/")),
            mayChoose
                ? new Job.Want(0, count, List.of("port/{name}/80", "port/{name}/81"))
                : new Job.Want(0, 1, List.of("port/{name}/80")),
            new Job.Want(1, 1, List.of("licence/{label:zone}")),
            new Job.Want(0, 1, List.of("apart/{label:zone}/web")));
    return kinds.stream().filter(_ -> dice.percent(demanding)).toList();
  }
}
