package dev.ordinal.engine.preemption.reference;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A small random cluster in plain numbers. It uses no code of the product. */
final class SmallCluster {

  /** The indexes of the resources, the scarcest first. GPUs count in thousandths. */
  static final int GPU = 0;

  static final int CPU = 1;
  static final int MEMORY = 2;
  static final List<Integer> RESOURCES = List.of(GPU, CPU, MEMORY);
  static final int NO_CEILING = 1_000_000;

  private static final List<String> SHARES = List.of("red", "blue", "green", "guest");

  /** An exhaustive search of more tasks takes too long. */
  static final int TASKS_MAX = 14;

  final List<Machine> machines = new ArrayList<>();
  final List<Work> works = new ArrayList<>();
  final List<Running> tasks = new ArrayList<>();
  final Map<String, Limits> quotas = new TreeMap<>();
  final Set<Work> preempted = new HashSet<>();
  final int minRunSeconds;

  /** Whether only the queue's preemption is on, and not that of the cluster. */
  final boolean onlyJobsPreempt;

  private final SplittableRandom random;
  private int launches;

  enum Kind {
    JOB,
    GANG,
    REQUEST,
    SERVICE,
    DAEMON
  }

  record Machine(String id, String rack, List<Integer> size) {}

  record Limits(List<Integer> guarantee, List<Integer> ceiling) {}

  record Work(
      String name,
      Kind kind,
      String share,
      int rank,
      List<Integer> size,
      int count,
      int healthyMin,
      boolean isSpread,
      boolean needsOneRack,
      boolean keepsFailing) {
    int together() {
      return kind == Kind.GANG ? count : 1;
    }

    int devices() {
      return Math.ceilDiv(size.get(GPU), 1_000);
    }

    int milli() {
      return Math.min(size.get(GPU), 1_000);
    }

    boolean isJob() {
      return kind == Kind.JOB || kind == Kind.GANG;
    }

    boolean canMove() {
      return kind == Kind.JOB || kind == Kind.SERVICE;
    }
  }

  record Running(
      String id,
      Work work,
      Machine machine,
      List<Integer> devices,
      int ageSeconds,
      boolean isProtected) {}

  SmallCluster(long seed) {
    random = new SplittableRandom(seed);
    minRunSeconds = any(0, 0, 0, 100);
    onlyJobsPreempt = random.nextInt(10) == 0;
    for (int count = random.nextInt(1, 5); count > 0; count--) {
      machines.add(
          new Machine(
              "m" + count,
              "r" + random.nextInt(2),
              List.of(any(0, 1_000, 2_000, 4_000), any(4, 8, 8), any(8, 12))));
    }
    SHARES.subList(0, random.nextInt(SHARES.size())).forEach(share -> quotas.put(share, limits()));
    for (int count = random.nextInt(6, 13); count > 0; count--) {
      works.add(work("w" + count));
    }
    for (int turn = 0; turn < 2 * TASKS_MAX && tasks.size() < TASKS_MAX; turn++) {
      boolean _ = startIfFree(works.get(random.nextInt(works.size())));
    }
  }

  private int any(int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private Limits limits() {
    List<Integer> guarantee =
        RESOURCES.stream().map(each -> capacity(each) * any(0, 0, 1, 2, 2) / 4).toList();
    return new Limits(
        guarantee,
        RESOURCES.stream()
            .map(each ->
                random.nextInt(5) > 0 ? NO_CEILING : guarantee.get(each) + capacity(each) / 4)
            .toList());
  }

  private Work work(String name) {
    Kind kind = Kind.values()[any(0, 0, 0, 0, 1, 1, 2, 3, 3, 4)];
    int count = random.nextInt(kind == Kind.GANG ? 2 : 1, 4);
    return new Work(
        name,
        kind,
        SHARES.get(random.nextInt(SHARES.size())),
        random.nextInt(3),
        List.of(
            any(0, 0, 0, 0, 250, 500, 500, 1_000, 1_000, 2_000),
            any(0, 1, 1, 2, 2, 3, 5),
            any(1, 2, 2, 3, 5)),
        count,
        kind == Kind.SERVICE || kind == Kind.DAEMON ? random.nextInt(count + 1) : 0,
        kind == Kind.DAEMON || random.nextInt(8) == 0,
        kind == Kind.GANG && random.nextInt(3) == 0,
        random.nextInt(20) == 0);
  }

  int capacity(int resource) {
    return machines.stream().mapToInt(each -> each.size.get(resource)).sum();
  }

  Limits quota(String share) {
    return quotas.getOrDefault(
        share, new Limits(List.of(0, 0, 0), Collections.nCopies(3, NO_CEILING)));
  }

  List<Running> tasksOf(Work work) {
    return tasks.stream().filter(task -> task.work.name.equals(work.name)).toList();
  }

  List<Work> waiting() {
    List<Work> waiting = new ArrayList<>(works);
    waiting.removeIf(work -> tasksOf(work).size() == work.count);
    Collections.shuffle(waiting, random);
    return waiting;
  }

  /** Starts the next task or the gang at a random place, if that needs no preemption. */
  boolean startIfFree(Work work) {
    List<List<Machine>> free =
        placements(work).stream().filter(places -> admits(work, places, tasks)).toList();
    if (free.isEmpty() || tasksOf(work).size() == work.count) {
      return false;
    }
    start(work, free.get(random.nextInt(free.size())));
    return true;
  }

  void start(Work work, List<Machine> places) {
    int age = any(0, 30, 600, 3_600, 36_000);
    for (Machine machine : places) {
      tasks.add(
          new Running(
              "t" + launches++,
              work,
              machine,
              place(work, machine, tasks).orElseThrow().devices,
              age,
              work.kind == Kind.SERVICE && random.nextInt(5) == 0));
    }
  }

  /** Returns every way to give each of the tasks that start together a machine. */
  List<List<Machine>> placements(Work work) {
    return Lists.cartesianProduct(Collections.nCopies(work.together(), machines)).stream()
        .filter(places -> Comparators.isInOrder(places, Comparator.comparing(Machine::id)))
        .filter(places ->
            !work.needsOneRack || places.stream().map(Machine::rack).distinct().count() == 1)
        .toList();
  }

  /** Returns whether the tasks fit their machines and their ceiling, beside {@code others}. */
  boolean admits(Work work, List<Machine> places, List<Running> others) {
    return with(work, places, others)
        .filter(all ->
            RESOURCES.stream()
                .allMatch(each ->
                    sum(all, task -> task.work.share.equals(work.share), each)
                        <= quota(work.share).ceiling.get(each)))
        .isPresent();
  }

  /** Returns {@code others} and the new tasks, if these fit. */
  static Optional<List<Running>> with(Work work, List<Machine> places, List<Running> others) {
    List<Running> all = new ArrayList<>(others);
    places.forEach(machine -> place(work, machine, all).ifPresent(all::add));
    return all.size() == others.size() + places.size() ? Optional.of(all) : Optional.empty();
  }

  /** A task takes the fullest devices that have capacity. */
  private static Optional<Running> place(Work work, Machine machine, List<Running> others) {
    if (free(machine, others, CPU) < work.size.get(CPU)
        || free(machine, others, MEMORY) < work.size.get(MEMORY)
        || (work.isSpread
            && others.stream()
                .anyMatch(task -> task.work.equals(work) && task.machine.equals(machine)))) {
      return Optional.empty();
    }
    int[] free = freeMilli(machine, others);
    List<Integer> devices =
        IntStream.range(0, free.length)
            .filter(each -> free[each] >= work.milli())
            .boxed()
            .sorted(Comparator.comparingInt(each -> free[each]))
            .limit(work.devices())
            .toList();
    return Optional.of(new Running("", work, machine, devices, 0, false))
        .filter(_ -> devices.size() == work.devices());
  }

  static int free(Machine machine, List<Running> all, int resource) {
    return machine.size.get(resource)
        - sum(all, task -> task.machine.id.equals(machine.id), resource);
  }

  static int[] freeMilli(Machine machine, List<Running> all) {
    int[] free = new int[machine.size.get(GPU) / 1_000];
    Arrays.fill(free, 1_000);
    all.stream()
        .filter(task -> task.machine.id.equals(machine.id))
        .forEach(task -> task.devices.forEach(each -> free[each] -= task.work.milli()));
    return free;
  }

  static int sum(List<Running> all, Predicate<Running> which, int resource) {
    int sum = 0;
    for (Running task : all) {
      sum += which.test(task) ? task.work.size.get(resource) : 0;
    }
    return sum;
  }
}
