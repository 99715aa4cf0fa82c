package dev.ordinal.chaos.campaign;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.FaultScene;
import dev.ordinal.chaos.fault.Harm;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.Judges;
import dev.ordinal.chaos.load.ClientDriver;
import dev.ordinal.chaos.load.EtcdLoad;
import dev.ordinal.chaos.load.FailureText;
import dev.ordinal.chaos.load.Load;
import dev.ordinal.chaos.load.Probe;
import dev.ordinal.chaos.load.RecordedLoad;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario: clients commit all the time, and faults are injected one after the other, each
 * into a healthy store. Then all faults are removed, the store must recover, and the history is
 * checked.
 */
public final class ChaosRun {
  /** The commits before the first fault; without them, the run is refused as invalid. */
  private static final long LEAD_IN_COMMITS = 200;

  /** Under a fault that leaves a majority, and after each. */
  private static final long COMMITS = 50;

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** A put may have to wait for the largest deletion. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);

  private static final int HOLD_MILLIS_MIN = 500;
  private static final int HOLD_MILLIS_MAX = 5_000;

  private final Scenario scenario;
  private final Consumer<String> progress;
  private final Random random;
  private final RecordedLoad load;
  private final FaultScene scene;
  private final List<Episode> episodes = new ArrayList<>();
  private final Findings findings = new Findings();
  private final List<String> late = new ArrayList<>();
  private final List<String> idle = new ArrayList<>();
  private final long beganNanos;

  private ChaosRun(
      Scenario scenario,
      Consumer<String> progress,
      long beganNanos,
      RecordedLoad load,
      FaultScene scene) {
    this.scenario = scenario;
    this.progress = progress;
    this.beganNanos = beganNanos;
    this.random = new Random(scenario.seed());
    this.load = load;
    this.scene = scene;
  }

  /**
   * Runs {@code scenario} on {@code cluster}, which is new and stays up. If it serves etcd's API,
   * the clients use that.
   *
   * @param progress receives a line for each step
   */
  public static RunResult run(Scenario scenario, ChaosCluster cluster, Consumer<String> progress)
      throws InterruptedException {
    return run(scenario, cluster, null, progress);
  }

  /** The same with the clients of a driver, if there is one. */
  static RunResult run(
      Scenario scenario,
      ChaosCluster cluster,
      @Nullable ClientDriver driver,
      Consumer<String> progress)
      throws InterruptedException {
    long beganNanos = System.nanoTime();
    try (OrdinalClient operator = OrdinalClient.builder(cluster.addresses()).name("chaos").build();
        RecordedLoad load = startLoad(scenario, cluster, driver)) {
      FaultScene scene = new FaultScene(cluster, operator, load, new Random(~scenario.seed()));
      ChaosRun run = new ChaosRun(scenario, progress, beganNanos, load, scene);
      return run.carryOut();
    }
  }

  private static RecordedLoad startLoad(
      Scenario scenario, ChaosCluster cluster, @Nullable ClientDriver driver) {
    if (driver != null) {
      return Load.withDriver(driver, cluster.addresses(), scenario.clients(), scenario.seed());
    }
    return cluster.etcdEndpoints().isEmpty()
        ? Load.start(cluster.addresses(), scenario.clients(), scenario.seed())
        : new EtcdLoad(
            cluster.addresses(), cluster.etcdEndpoints(), scenario.clients(), scenario.seed());
  }

  private RunResult carryOut() throws InterruptedException {
    boolean recovered = survivesFaults();
    long nanos = System.nanoTime() - beganNanos;
    progress.accept(
        "%,d commits acknowledged; checking the history".formatted(load.acknowledged()));
    History history = judge(recovered);
    return new RunResult(
        scenario,
        beganNanos,
        nanos,
        episodes,
        history,
        findings.checks(history),
        findings.violations(),
        late,
        idle);
  }

  private boolean survivesFaults() throws InterruptedException {
    try {
      awaitCommits(LEAD_IN_COMMITS, "before the first fault");
      strikeAndHeal();
      return true;
    } catch (ConditionTimeoutException | IOException | OrdinalException | IllegalStateException e) {
      // What the run waits for in vain, or is refused, is what it looks for.
      brokeOff(e, SystemLoad.now());
      return false;
    }
  }

  /** Clients go on while the backup is checked, so that its last base is taken under load. */
  private void strikeAndHeal() throws IOException, InterruptedException {
    scene.awaitHealthy();
    try (BackupWatch backup = new BackupWatch(scene.cluster().addresses())) {
      backup.awaitOrder(load.lastAcknowledged());
      strikeAll(backup);
      heal();
      backup.check(findings);
    }
  }

  private void brokeOff(Exception failure, SystemLoad systemLoad) {
    String why = FailureText.of(failure);
    if (systemLoad.isTooMuch()) {
      cameLate(why, systemLoad);
      findings.brokeOff(List.of());
    } else if (failure instanceof ConditionTimeoutException) {
      findings.outage(why);
    } else {
      findings.brokeOff(List.of(why));
    }
  }

  private void cameLate(String why, SystemLoad systemLoad) {
    late.add(
        "the machine was overloaded (%s), so this shows nothing: %s".formatted(systemLoad, why));
  }

  /** Injects each fault once, and repeats them until the time is over. */
  private void strikeAll(BackupWatch backup) throws IOException, InterruptedException {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(scenario.seconds());
    Deque<Fault> next = shuffled();
    boolean allStruck = false;
    while (!allStruck || System.nanoTime() - until < 0) {
      Fault fault = next.remove();
      scene.awaitHealthy();
      switch (fault.kind()) {
        case BRIEF -> strike(fault, () -> hold(fault));
        case LASTING -> strikeLasting(fault, backup);
        case GREEDY -> strikeBesideProbe(fault);
      }
      if (next.isEmpty()) {
        allStruck = true;
        next = shuffled();
      }
    }
  }

  private Deque<Fault> shuffled() {
    List<Fault> faults = new ArrayList<>(scenario.faults());
    Collections.shuffle(faults, random);
    return new ArrayDeque<>(faults);
  }

  private void strikeBesideProbe(Fault fault) throws IOException, InterruptedException {
    try (Probe probe = new Probe(scene.cluster().addresses(), PROBE_TIMEOUT)) {
      strike(fault, () -> hold(fault));
      List<String> harms =
          probe.finish().stream().map(harm -> harm + ", during " + fault.name()).toList();
      SystemLoad systemLoad = SystemLoad.now();
      if (!harms.isEmpty() && systemLoad.isTooMuch()) {
        harms.forEach(harm -> cameLate(harm, systemLoad));
      } else {
        findings.probed(harms);
      }
    }
  }

  private void strikeLasting(Fault fault, BackupWatch backup)
      throws IOException, InterruptedException {
    long start = load.lastAcknowledged();
    try (ViewWatch views = new ViewWatch(scene.cluster().addresses(), start, backup)) {
      awaitCommits(1, "before " + fault.name());
      if (advance(views, "before " + fault.name())) {
        strike(fault, () -> holdLasting(fault, views));
      }
    }
  }

  /** A store that has recovered must not relapse, so it is checked twice. */
  private void holdLasting(Fault fault, ViewWatch views) throws InterruptedException {
    for (int round = 0; round < 2; round++) {
      hold(fault);
      if (!advance(views, "during " + fault.name())) {
        return;
      }
    }
    findings.viewsAdvanced();
  }

  /** Returns whether all views reach the last acknowledged commit, and reports it otherwise. */
  private boolean advance(ViewWatch views, String when) {
    long order = load.lastAcknowledged();
    List<String> behind = views.awaitOrder(order);
    if (behind.isEmpty()) {
      return true;
    }
    String why =
        "%s, order ID %d was committed but did not reach %s"
            .formatted(when, order, String.join(", ", behind));
    SystemLoad systemLoad = SystemLoad.now();
    if (systemLoad.isTooMuch()) {
      cameLate(why, systemLoad);
    } else {
      findings.viewsStalled(why);
    }
    return false;
  }

  /** What a run does while a fault is in place. */
  private interface Hold {
    void run() throws InterruptedException;
  }

  private void strike(Fault fault, Hold hold) throws IOException, InterruptedException {
    long began = System.nanoTime();
    Harm harm = fault.strike().on(scene);
    progress.accept(harm.what());
    boolean bit = false;
    try {
      hold.run();
    } finally {
      bit = harm.mending().mend();
      episodes.add(new Episode(fault.name(), harm.what(), began, System.nanoTime(), bit));
    }
    if (!bit) {
      idle.add("%s had no effect: %s".formatted(fault.name(), harm.what()));
    }
    awaitCommits(COMMITS, "after " + harm.what());
    if (bit) {
      findings.recoveredFromFault();
    }
  }

  private void hold(Fault fault) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(random.nextInt(HOLD_MILLIS_MIN, HOLD_MILLIS_MAX));
    if (fault.leavesMajority()) {
      awaitCommits(COMMITS, "while a majority was healthy, during " + fault.name());
    }
  }

  private void heal() {
    scene.cluster().network().heal();
    scene.cluster().machines().stream()
        .filter(machine -> !machine.isRunning())
        .forEach(Machine::start);
    scene.awaitHealthy();
    awaitCommits(COMMITS, "after all faults were removed");
  }

  /**
   * Checks the history. A replica that stays down may be the sign of a lost commit, so it reads the
   * journal from the others even if the store has not recovered.
   */
  private History judge(boolean recovered) {
    try {
      History history = load.finish();
      findings.judged(Judges.judge(history));
      if (recovered) {
        List<String> replicas = scene.cluster().addresses();
        findings.comparedReplicas(replicas.size(), load.disagreements(replicas, history));
      }
      return history;
    } catch (ConditionTimeoutException | OrdinalException | IllegalStateException e) {
      if (recovered) {
        brokeOff(e, SystemLoad.now());
      } else {
        progress.accept("cannot read the journal: " + FailureText.of(e));
      }
      History history = load.unfinished();
      findings.judged(Judges.judgeWithoutJournal(history));
      return history;
    }
  }

  private void awaitCommits(long more, String when) {
    long goal = load.acknowledged() + more;
    await("%d more commits %s".formatted(more, when))
        .atMost(PATIENCE)
        .until(() -> load.acknowledged() >= goal);
  }
}
