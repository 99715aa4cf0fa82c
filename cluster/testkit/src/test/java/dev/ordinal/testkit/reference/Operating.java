package dev.ordinal.testkit.reference;

import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.history.ArchiveLimit;
import dev.ordinal.manager.history.UnrecordedEnds;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.testkit.Fault;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.reference.model.Known;
import dev.ordinal.testkit.reference.model.Reference;
import dev.ordinal.testkit.reference.model.Terms;
import dev.ordinal.testkit.reference.model.Terms.Form;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import dev.ordinal.testkit.reference.model.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The steps of operators, of time, and of faults. */
record Operating(World world, Product product, Reference model, Reference.Settings settings) {
  /** The reservations of a scheduler that is gone end within this many seconds. */
  private static final int RESERVATION_SECONDS = 125;

  /** No step takes longer, except one that skips time. */
  private static final long STEP_MILLIS_MAX = 900_000;

  /** A new manager stops no task at its limit for this long. Skipped time does not count. */
  private static final Duration MANAGER_GRACE = Duration.ofSeconds(11);

  Operating(World world) {
    this(world, world.product, world.model, world.settings);
  }

  private void pass(long seconds) {
    product.log("%d s pass".formatted(seconds));
    world.cluster.advance(Duration.ofSeconds(seconds));
  }

  private boolean hasRandomFaults() {
    return model.calmFrom() == Long.MAX_VALUE;
  }

  void passTime() {
    int seconds = world.oneOf(List.of(3, 10, 10, 30, 65));
    if (seconds <= 10 || !model.isCalm()) {
      pass(seconds);
    } else {
      product.log("%d s are skipped".formatted(seconds));
      skipTo(world.cluster.now().plusSeconds(seconds));
      pass(5);
    }
  }

  private void skipTo(Instant then) {
    boolean hasLimits =
        model.attempts.values().stream().anyMatch(each -> each.work.terms.limitSeconds() > 0);
    if (hasLimits && world.cluster.loop().world().nanoTime() < MANAGER_GRACE.toNanos()) {
      pass(MANAGER_GRACE.toSeconds());
    }
    if (settings.crashed.contains(Kind.SERVICE)
        && !ReservationRows.in(world.cluster.catalog(), "default").all().stream()
            .allMatch(Reservation::waits)) {
      pass(RESERVATION_SECONDS); // Skipped time does not end the lease of a replacement's room.
    }
    world.cluster.skipTo(then);
  }

  void skipTime() {
    if (!model.isCalm()) {
      return;
    }

    Instant then =
        world.cluster.now().plus(Duration.ofMinutes(world.oneOf(List.of(6, 6, 70, 1_500))));
    dropWishesBefore(then.toEpochMilli());
    product.log("time passes until " + then);
    skipTo(then);
    boolean mayExpire = then.toEpochMilli() - EventLoop.START.toEpochMilli() > settings.retention;
    if (mayExpire) {
      world
          .cluster
          .loop()
          .markActive(); // Skipping more idle time would pass over the managers' timers.
    }
    pass(mayExpire ? 65 : 6);
    world.look();
    model.requireExpiry(then.toEpochMilli());
  }

  /** A policy must stop repeating a wish before the cluster may forget it. */
  void dropWishesBefore(long time) {
    for (Work wish :
        model
            .all(Kind.WISH)
            .filter(each -> model.mayForget(each, time + STEP_MILLIS_MAX))
            .toList()) {
      if (world.wishes.removeIf(each -> each.name().equals(wish.name))) {
        wish.cancel(Known.YES);
        world.disturb(2);
      }
    }
  }

  void setQueue() {
    int weight = world.oneOf(List.of(1, 3, 5));
    settings.weights.put("red", weight);
    settings.patience = world.oneOf(List.of(5_000L, 60_000L, 1_000_000_000L, 1_000_000_000L));
    settings.hasBackfill = !world.oneIn(6);
    settings.countsPastUse = world.oneIn(4);
    product
        .verb(
            "batch queue --weight red=%d --patience %d --backfill %b --half-life %d"
                .formatted(
                    weight,
                    settings.patience / 1000,
                    settings.hasBackfill,
                    settings.countsPastUse ? 1 : 0))
        .accepted();
    world.disturb(0);
    pass(1);
  }

  /** Two shares wait with the highest precedence, so only their weights order the next starts. */
  void letSharesCompete() {
    if (!model.isCalm() || settings.preempts) {
      return;
    }

    setQueue();
    List<Work> tasks = new ArrayList<>();
    for (String share : List.of("blue", "red")) {
      world.rest();
      tasks.addAll(urgentRequests(share, 5));
    }
    for (int exits = 0; exits < 6; exits++) {
      world.rest();
      new Changing(world).exit();
    }
    world.rest();
    stop(tasks);
  }

  private List<Work> urgentRequests(String share, int count) {
    return new Submitting(world)
        .waitingRequests(
            new Terms(Kind.REQUEST, "default", share, 1000, 1, 1, Form.PLAIN, 0, 0, 0, false),
            count);
  }

  private void stop(List<Work> requests) {
    for (Work task : requests.stream().filter(each -> each.outcome == null).toList().reversed()) {
      product.ecs("StopTask", "'task':'%s'".formatted(task)).accepted();
      task.cancel(Known.YES);
    }
  }

  void setQuota() {
    if (settings.ceilings.remove("blue") != null) {
      settings.guarantees.clear();
      product.verb("cluster quota blue --remove").accepted();
    } else {
      settings.ceilings.put("blue", 3);
      settings.guarantees.put("blue", 2);
      product.verb("cluster quota blue --guarantee cpu=2048 --ceiling cpu=3072").accepted();
    }
    world.disturb(0);
    pass(1);
  }

  void allowPreemption() {
    if (model.isCalm()) {
      settings.preempts = true;
      boolean isOfQueue = world.oneIn(3);
      settings.preemptsAll |= !isOfQueue;
      product
          .verb(isOfQueue ? "batch queue --preemption true" : "cluster preemption on")
          .accepted();
    }
  }

  void setLimits() {
    if (model.isCalm()) {
      settings.givesUpMachines = true;
      settings.requestWait = 120_000;
      product.verb("cluster limits --lost-after 60s --wait 120s").accepted();
    }
  }

  void shortenRetention() {
    settings.retention = 3_600_000;
    dropWishesBefore(world.now());
    product.verb("cluster history --keep 1h").accepted();
  }

  /** Does what a manager with {@code --keep-stopped 0} does. */
  void expireTasks() {
    product.log("the stopped tasks expire");
    int _ = world.cluster.store().forget(new Moment(world.now()), UnrecordedEnds::new);
  }

  /** A large ended job pushes the others into the archive, which may have no capacity for them. */
  void archiveJobs() {
    if (world.oneIn(2)) {
      settings.hasTinyArchive = true;
      dropWishesBefore(world.now());
      product.log("the archive gets tiny");
      var _ =
          world.cluster.store().change(new ArchiveLimit(world.oneOf(List.of(1L, 4_000L)))::writeTo);
    }
    product.verb("batch submit ballast fixed1 --cpu 8192 --count 10000 --precedence 0").accepted();
    product.verb("batch cancel ballast").accepted();
    pass(16);
    product.verb("batch clean --prefix ballast").accepted();
  }

  void togglePause() {
    Kind kind =
        world
            .any(settings.paused.stream())
            .orElseGet(() ->
                world.oneOf(List.of(Kind.JOB, Kind.JOB, Kind.WISH, Kind.SUBMISSION, Kind.SERVICE)));
    if (settings.paused.add(kind)) {
      product.verb("cluster pause " + kind.scheduler).accepted();
      if (kind == Kind.JOB
          && !ReservationRows.in(world.cluster.catalog(), "default")
              .owners(JobUnit.OWNERS)
              .isEmpty()) {
        world.disturb(RESERVATION_SECONDS); // Nobody starts the successors of a custom scheduler.
      }
    } else {
      product.verb("cluster resume " + kind.scheduler).accepted();
      comeBack(() -> settings.paused.remove(kind));
    }
  }

  private void comeBack(Runnable noted) {
    pass(3);
    world.look();
    noted.run();
  }

  void toggleScheduler() {
    if (hasRandomFaults()) {
      return;
    }

    Kind kind =
        world
            .any(settings.crashed.stream())
            .orElseGet(() ->
                world.oneIn(2) ? Kind.JOB : world.oneOf(List.copyOf(world.schedulers.keySet())));
    SimulatedScheduler scheduler = Objects.requireNonNull(world.schedulers.get(kind));
    if (settings.crashed.add(kind)) {
      product.log(scheduler + " crashes");
      scheduler.crash();
      world.disturb(
          ReservationRows.in(world.cluster.catalog(), "default").all().isEmpty()
              ? 14
              : RESERVATION_SECONDS);
    } else {
      product.log(scheduler + " restarts");
      scheduler.restart();
      comeBack(() -> settings.crashed.remove(kind));
    }
  }

  void sendRoguePlans() {
    if (world.rogue == null) {
      world.rogue = new Rogue(world);
    }
    world.rogue.burst();
  }

  void setWrongClock() {
    world.clockError = Duration.ofDays(world.oneOf(List.of(-30, 0, 0, 30)));
    product.log("the clock of the job scheduler is off by " + world.clockError);
  }

  void loseLeader() {
    product.log("the store loses its leader");
    world.disturb(30);
    world.cluster.loseLeader(Duration.ofSeconds(2));
    pass(8);
  }

  /** The steps need a leader. Only a node can end the tasks of a dead agent. */
  void startFaults() {
    Set<Fault> kinds = EnumSet.complementOf(EnumSet.of(Fault.LOST_LEADER));
    if (settings.givesUpMachines) {
      kinds.removeAll(Set.of(Fault.CRASHED_AGENT, Fault.FROZEN_AGENT));
    }
    product.log("random faults begin");
    world.hadRandomFaults = true;
    model.disturbUntil(Long.MAX_VALUE);
    world.cluster.startFaults(kinds.toArray(Fault[]::new));
  }

  void recover() {
    if (hasRandomFaults()) {
      product.log("random faults end");
      world.cluster.recover();
      world.machines.forEach(machine -> setState(machine, "ACTIVE")); // That ends a quarantine.
      world.look();
      model.disturbUntil(world.now() + RESERVATION_SECONDS * 1000L);
    }
    if (!model.isCalm()) {
      pass(Math.max(0, model.calmFrom() - world.now()) / 1000 + 1);
    }
  }

  private void setState(SimulatedInstance machine, String status) {
    product
        .ecs(
            "UpdateContainerInstancesState",
            "'containerInstances':['%s'],'status':'%s'".formatted(machine.id(), status))
        .accepted();
  }

  void drain() {
    SimulatedInstance machine = world.oneOf(world.machines);
    world.disturb(70);
    setState(machine, "DRAINING");
    pass(3);
    setState(machine, "ACTIVE");
  }

  void replaceMachine() {
    if (!hasRandomFaults()) {
      SimulatedInstance dead = world.machines.removeFirst();
      world.disturb(5);
      dead.powerOff();
      // A late fault can lose the answer, and the repeated call finds no instance.
      product.deregister(dead).asExpected(world.hadRandomFaults ? Known.MAYBE : Known.YES);
      world.addMachine(Objects.requireNonNull(settings.coresByMachine.remove(dead.name())));
    }
  }

  /**
   * One machine cannot pull the image that the other has just started. It must not empty the queue.
   */
  void breakRegistry() {
    if (!model.isCalm()) {
      return;
    }

    SimulatedInstance broken = world.machines.getFirst();
    world.disturb(25);
    product.log(broken + " loses its registry");
    broken.failPulls(Duration.ofSeconds(20));
    List<Work> tasks = urgentRequests("red", 10);
    pass(20);
    world.look();
    long lost = tasks.stream().filter(each -> each.outcome != null).count();
    boolean startsElsewhere = tasks.stream().anyMatch(each -> !each.running.isEmpty());
    Reference.require(
        !startsElsewhere || lost <= 6,
        "one machine fails %d of 10 tasks that another starts",
        lost);
    stop(tasks);
    setState(broken, "ACTIVE");
  }
}
