package dev.ordinal.testkit.reference;

import dev.ordinal.batch.JobReconciler;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.machine.ContainerEvent;
import dev.ordinal.testkit.reference.model.Attempt;
import dev.ordinal.testkit.reference.model.Known;
import dev.ordinal.testkit.reference.model.Reference;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import dev.ordinal.testkit.reference.model.Work;
import dev.ordinal.testkit.reference.model.Work.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Runs a simulated cluster beside the {@link Reference}, and tells that what happens. */
final class World implements AutoCloseable {
  static final int CORE = 1024;

  private static final Duration SLOW_STOP = Duration.ofMillis(8_500);
  private static final Duration REST = Duration.ofMillis(400);
  private static final int RESTS_MAX = 20;
  private static final int LATE_FAULT_SECONDS = 200;

  final SimulatedCluster cluster;
  final Product product;
  final Reference model = new Reference();
  final Reference.Settings settings = model.settings;
  final List<Wish.Run> wishes = new ArrayList<>();
  final Map<Kind, SimulatedScheduler> schedulers = new EnumMap<>(Kind.class);
  final List<SimulatedInstance> machines = new ArrayList<>();

  /** Holds the newest active revision of each family. */
  final Map<String, String> revisions = new TreeMap<>();

  /** Holds the IDs of jobs that {@code SubmitJob} has made. */
  final Set<String> jobsOfAmazon = new HashSet<>();

  /** The error of the job scheduler's clock. */
  Duration clockError = Duration.ZERO;

  boolean hadRandomFaults;

  /** Whether two teams add and change the work of their shares. Otherwise the operator does. */
  final boolean hasTeams;

  /** Null unless the scenario has a custom scheduler. */
  @Nullable Rogue rogue;

  /** Whether the schedulers of {@link JobOrder} run. */
  boolean hasPolicies;

  /** The choices of the current step. */
  RandomGenerator random = new SplittableRandom(0);

  private final Map<String, Task> tasks = new HashMap<>();
  private final Deque<Runnable> events = new ArrayDeque<>();
  private int names;

  World(long seed) {
    hasTeams = seed % 3 == 2;
    cluster =
        SimulatedCluster.builder()
            .seed(seed)
            .shippedSchedulers(false)
            .managers(seed % 4 == 0 ? 2 : 1)
            .start();
    product = new Product(cluster);
    cluster.taskBehavior(task -> {
      tasks.put(task.id(), task);
      return TaskBehavior.endless()
          .stopsWith(0)
          .stopsIn(command(task).contains("slow") ? SLOW_STOP : Duration.ZERO);
    });
    cluster.onContainer(event -> {
      long time = now();
      product.log(
          "  %s %s on %s"
              .formatted(
                  nameOf(event.container().taskId()),
                  event.kind(),
                  event.container().engine().name()));
      events.add(() -> tell(event, time));
    });
    cluster.onCommit(_ -> cluster.loop().world().execute(this::noteLateFault));
    startSchedulers();
    settings.clusters.add(cluster.name());
    addMachine(2);
    addMachine(3);
    for (int cores = 1; cores <= 2; cores++) {
      define("fixed", cores);
      define("job", cores);
      define("amazon", cores);
    }
    rest();
  }

  /** A program that is to lose an answer may make its next commit long after the recovery. */
  private void noteLateFault() {
    if (hadRandomFaults && cluster.loop().hasFaults()) {
      disturb(LATE_FAULT_SECONDS);
    }
  }

  private void startSchedulers() {
    schedulers.put(Kind.SERVICE, cluster.serviceScheduler());
    schedulers.put(
        Kind.JOB,
        cluster.reconcile(
            Kind.JOB.scheduler,
            store ->
                new JobReconciler(
                    new Engine(
                        store,
                        cluster.realm(),
                        () -> cluster.now().plus(clockError),
                        store.host().random()))));
    schedulers.put(
        Kind.WISH, cluster.schedule(Kind.WISH.scheduler, (Catalog _) -> List.copyOf(wishes)));
    schedulers.put(
        Kind.SUBMISSION,
        cluster.schedule(
            Kind.SUBMISSION.scheduler,
            Policy.ofWaiting((_, waiting) ->
                waiting.stream()
                    .map(each -> each.run(Choice.by(new Strategy.FirstFit())))
                    .toList())));
  }

  void addMachine(int cores) {
    machines.add(cluster.addInstance(InstanceSpec.of(cores * CORE, 1 << 16)));
    settings.coresByMachine.put(machines.getLast().name(), cores);
  }

  /** Registers a revision of the family that has this stem and this size. */
  void define(String stem, int cores) {
    String family = stem + cores;
    JsonNode revision =
        stem.equals("amazon")
            ? product
                .batch(
                    "RegisterJobDefinition",
                    ("'jobDefinitionName':'%s','type':'container',"
                            + "'containerProperties':{'image':'any',"
                            + "'resourceRequirements':[{'type':'VCPU',"
                            + "'value':'%d'},{'type':'MEMORY','value':'16'}]}")
                        .formatted(family, cores))
                .accepted()
                .json()
            : product
                .ecs(
                    "RegisterTaskDefinition",
                    ("'family':'%s','containerDefinitions':[{'name':'c',"
                            + "'image':'any','memory':16,'cpu':%d}]")
                        .formatted(family, cores * CORE))
                .accepted()
                .json()
                .path("taskDefinition");
    revisions.put(family, family + ":" + revision.path("revision").asInt());
    settings.definitions.add(revision(family));
  }

  String revision(String family) {
    return Objects.requireNonNull(revisions.get(family));
  }

  long now() {
    return cluster.now().toEpochMilli();
  }

  /** Returns the product for one call by the owner of a share. */
  Product as(String share) {
    return hasTeams
        ? product.as(
            Product.member(
                share,
                ClusterRight.READ_FAMILY.prefix("*"),
                ClusterRight.USE_PRECEDENCE.prefix("1000")))
        : product;
  }

  /** Makes a call as the owner of a share. The other team tries it first, and must be refused. */
  Product.Answer asOwner(String share, Function<Product, Product.Answer> call) {
    if (hasTeams) {
      call.apply(as(share.equals("red") ? "blue" : "red")).asExpected(Known.NO);
    }
    return call.apply(as(share));
  }

  String newName(String stem) {
    return stem + ++names;
  }

  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  <T> Optional<T> any(Stream<T> choices) {
    return Optional.of(choices.toList()).filter(all -> !all.isEmpty()).map(this::oneOf);
  }

  /** Promises less for this many seconds. */
  void disturb(long seconds) {
    model.disturbUntil(Math.max(model.calmFrom(), now() + seconds * 1000));
  }

  private static List<String> command(Task task) {
    return Objects.requireNonNullElse(
        task.overrides().containerOverrides().getFirst().command(), List.of());
  }

  private String nameOf(String id) {
    Task task = Objects.requireNonNull(tasks.get(id));
    String[] group = task.group().split(":", 2);
    return switch (group[0]) {
      case "job", "service" -> group[1];
      case "scheduler" -> command(task).getFirst();
      default -> id;
    };
  }

  private void tell(ContainerEvent event, long time) {
    String id = event.container().taskId();
    Task task = Objects.requireNonNull(tasks.get(id));
    model.passTo(time);
    switch (event.kind()) {
      case STARTED ->
          model.started(
              new Attempt(
                  id,
                  model.named(nameOf(id)),
                  TaskSettings.numberOf(task).orElse(0),
                  event.container().engine().name(),
                  time),
              task.createdAt().millis());
      case SIGNALED -> model.toldToStop(Objects.requireNonNull(model.attempts.get(id)));
      case EXITED -> {
        int code = event.container().exitCode().orElseThrow();
        model.exited(
            Objects.requireNonNull(model.attempts.get(id)),
            code,
            event.container().wasInterrupted());
      }
    }
    model.passTo(time);
  }

  /** Lets the cluster come to rest, and compares it with the reference. */
  void rest() {
    for (int round = 0; round < RESTS_MAX; round++) {
      hear();
      cluster.advance(REST);
      if (!look() && cluster.loop().idleTime().compareTo(REST.dividedBy(2)) > 0) {
        model.atRest();
        return;
      }
    }
    Reference.require(!model.isCalm(), "the cluster does not come to rest");
  }

  private void hear() {
    while (!events.isEmpty()) {
      events.remove().run();
    }
    model.passTo(now());
  }

  /** Shows the stored work to the reference, and returns whether programs have started or ended. */
  boolean look() {
    Catalog seen = cluster.catalog();
    List<JobState> jobs =
        JobRows.all(Archive.including(seen), "")
            .filter(each -> !each.job().name().startsWith("ballast"))
            .toList();
    boolean hasEvents = !events.isEmpty();
    hear();

    Set<Work> missing = model.all(Kind.JOB).collect(Collectors.toCollection(LinkedHashSet::new));
    jobs.forEach(each -> missing.remove(model.named(each.job().name())));
    model.passTo(now());
    jobs.forEach(
        each -> model.shown(model.named(each.job().name()), outcome(each.status().name())));
    model
        .all(Kind.REQUEST)
        .filter(each ->
            UnplacedRows.anyTask(seen, each.terms.cluster(), each.name)
                .filter(task -> !task.value().progress().isStopped())
                .isEmpty())
        .forEach(missing::add);
    missing.forEach(model::gone);
    model.passTo(now());
    model.progress.shownReserved(
        ReservationRows.in(seen, cluster.name()).all().stream()
            .map(each -> Reservation.groupOf(each.owner()))
            .filter(group -> group.startsWith("job:"))
            .flatMap(group -> Stream.ofNullable(model.work.get(group.substring("job:".length()))))
            .toList());
    return hasEvents;
  }

  static @Nullable Outcome outcome(String status) {
    return status.equals("WAITING") || status.equals("RUNNING") ? null : Outcome.valueOf(status);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
