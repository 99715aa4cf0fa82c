package dev.ordinal.agent.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.life.ContainerPlan.Need;
import dev.ordinal.agent.life.ContainerPlan.Restart;
import dev.ordinal.agent.life.ContainerPlan.Until;
import dev.ordinal.agent.life.LifeAction.Start;
import dev.ordinal.agent.life.LifeAction.Stop;
import dev.ordinal.manager.attempt.StuckTasks;
import dev.ordinal.manager.model.Container.Observed;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examples of the rules. {@link TaskLifePropertyTest} tries their combinations. */
class TaskLifeTest {
  private final List<TaskReport> reports = new ArrayList<>();
  private TaskLife life = new TaskLife(List.of());
  private long nowMillis;

  private static ContainerPlan plan(String name, boolean essential, Need... needs) {
    return new ContainerPlan(name, essential, List.of(needs), 0, Optional.empty());
  }

  /** Returns the actions after all pulls. */
  private List<LifeAction> begin(ContainerPlan... plans) {
    life = new TaskLife(List.of(plans));
    assertThat(after()).hasSize(plans.length);
    List.of(plans).forEach(plan -> life.observe(new LifeEvent.Pulled(plan.name())));
    return after();
  }

  /** Returns the actions other than reports. */
  private List<LifeAction> after(LifeEvent... events) {
    List.of(events).forEach(life::observe);
    List<LifeAction> actions = new ArrayList<>();
    for (LifeAction action : life.decide(nowMillis)) {
      if (action instanceof LifeAction.Report(var report)) {
        reports.add(report);
      } else {
        actions.add(action);
      }
    }
    return actions;
  }

  private LifeEvent started(String name) {
    return new LifeEvent.Started(name, new ContainerStart(nowMillis, List.of(), Observed.NOTHING));
  }

  private static LifeEvent exited(String name, int code, long ranMillis) {
    return new LifeEvent.Exited(name, new ContainerExit(code, null, ranMillis));
  }

  private TaskReport.OfContainer reported(String name) {
    return reports.getLast().containers().stream()
        .filter(container -> container.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aFailedMigrationKeepsTheApplicationFromStarting() {
    begin(plan("app", true, new Need("migrate", Until.SUCCESS)), plan("migrate", false));
    after(started("migrate"));
    assertThat(after(exited("migrate", 3, 0))).isEmpty();
    assertThat(reports.getLast().reason()).isEqualTo("Task failed to start");
    assertThat(reported("app").reason())
        .isEqualTo("DependencyError: needs SUCCESS of container migrate, which exited with code 3");
  }

  @Test
  void aContainerThatCannotBeKilledDoesNotKeepItsDependencyRunning() {
    begin(plan("app", true, new Need("db", Until.START)), plan("db", true));
    after(started("db"));
    after(started("app"));
    assertThat(after(new LifeEvent.StopRequested())).containsExactly(new LifeAction.Stop("app"));
    assertThat(after(new LifeEvent.Stuck("app"))).containsExactly(new LifeAction.Stop("db"));
    assertThat(reported("app").reason()).isEqualTo(StuckTasks.REASON);
  }

  @Test
  void anInterruptedMigrationHasNotSucceeded() {
    begin(plan("app", true, new Need("migrate", Until.SUCCESS)), plan("migrate", false));
    after(started("migrate"));

    assertThat(after(new LifeEvent.Exited("migrate", ContainerExit.interrupted(0, "a reboot", 0))))
        .isEmpty();
    assertThat(MachineFault.in(reported("migrate").reason())).contains(MachineFault.INSTANCE);
    assertThat(reported("app").reason()).endsWith("which was interrupted with code 0");
  }

  @Test
  void aCutOffStopsAllContainersAtOnceAndKeepsAnEarlierOutcome() {
    Duration patience = Duration.ofSeconds(3);
    begin(plan("app", true), plan("db", false), plan("side", false, new Need("db", Until.START)));
    after(started("app"), started("db"));
    after(started("side"));
    assertThat(after(exited("app", 0, 0))).containsExactly(new Stop("side"));

    assertThat(after(new LifeEvent.CutOff(Duration.ofMinutes(1), patience)))
        .containsExactly(
            new LifeAction.StopWithin("db", patience), new LifeAction.StopWithin("side", patience));
    after(exited("db", 137, 0), exited("side", 137, 0));
    assertThat(life.isOver()).isTrue();
    assertThat(reports.getLast().reason()).isNull();
  }

  @Test
  void theStartTimeoutOfADependencyCountsFromItsStart() {
    begin(
        plan("app", true, new Need("db", Until.HEALTHY)),
        new ContainerPlan("db", true, List.of(), 5_000, Optional.empty()));
    nowMillis = 1_000;
    after(started("db"));
    assertThat(after(new LifeEvent.Checked("db", HealthStatus.UNHEALTHY))).isEmpty();
    assertThat(life.deadlineMillis()).hasValue(6_000);
    nowMillis = 6_000;
    assertThat(after()).containsExactly(new Stop("db"));
    assertThat(reported("app").reason()).endsWith("db, which exceeded its startTimeout of 5 s");
  }

  @Test
  void withoutAStartTimeoutAnUnhealthyDependencyEndsTheWait() {
    begin(plan("app", true, new Need("db", Until.HEALTHY)), plan("db", true));
    after(started("db"));
    assertThat(after(new LifeEvent.Checked("db", HealthStatus.UNHEALTHY)))
        .containsExactly(new Stop("db"));
  }

  @Test
  void aContainerIsRestartedOnlyAfterItsPeriodAndNotForAnIgnoredCode() {
    var policy = Optional.of(new Restart(List.of(0), 60_000));
    for (LifeEvent last : List.of(exited("main", 0, 60_000), exited("main", 1, 59_999))) {
      begin(new ContainerPlan("main", true, List.of(), 0, policy));
      after(started("main"));
      assertThat(after(exited("main", 1, 60_000))).containsExactly(new Start("main"));
      assertThat(reported("main").status()).isEqualTo(TaskStatus.RUNNING);
      after(started("main"));
      assertThat(after(last)).isEmpty();
      assertThat(life.isOver()).isTrue();
    }
  }

  @Test
  void inACycleOfLinksTheFirstListedStartsFirst() {
    assertThat(
            begin(
                plan("outside", true, new Need("b", Until.START)),
                plan("a", true, new Need("b", Until.START)),
                plan("b", true, new Need("a", Until.START))))
        .containsExactly(new Start("a"));
  }

  @Test
  void aRemovedMigrationDoesNotRunAgainUnderTheNextAgent() {
    life =
        new TaskLife(
            List.of(plan("migrate", false), plan("app", true, new Need("migrate", Until.SUCCESS))));
    assertThat(after(started("app"))).isEmpty();
    assertThat(reports.getLast().status()).isEqualTo(TaskStatus.RUNNING);
  }

  @Test
  void aRunningTaskWhoseContainersWereRemovedStopsAndHasNotFailedToStart() {
    life = new TaskLife(List.of(plan("app", true), plan("side", false)));
    assertThat(after(new LifeEvent.KnownAsRunning())).isEmpty();
    assertThat(life.isOver()).isTrue();
    assertThat(reports.getLast().reason()).isNull();
    assertThat(reported("app").reason()).startsWith("ContainerVanishedError");
    assertThat(MachineFault.in(reported("app").reason())).contains(MachineFault.INSTANCE);
  }

  @Test
  void failuresCountOnlyAfterTheStartPeriodOrTheFirstSuccess() {
    HealthTally tally = new HealthTally(30_000, 60_000, 2);
    assertThat(tally.pauseMillis(0)).isEqualTo(5_000);
    assertThat(List.of(tally.count(false, 1), tally.count(false, 2), tally.count(true, 3)))
        .containsExactly(HealthStatus.UNKNOWN, HealthStatus.UNKNOWN, HealthStatus.HEALTHY);
    assertThat(tally.pauseMillis(3)).isEqualTo(30_000);
    assertThat(List.of(tally.count(false, 4), tally.count(false, 5), tally.count(true, 6)))
        .containsExactly(HealthStatus.HEALTHY, HealthStatus.UNHEALTHY, HealthStatus.HEALTHY);
  }

  private static LifeEvent judged(String name, ExitFacts.Signal signal, ExitFacts.Machine machine) {
    return new LifeEvent.Exited(name, new ExitFacts(signal, machine).judge(0, null, 0));
  }

  @ParameterizedTest
  @CsvSource({
    "NOBODY, UP, true, false",
    "AGENT, UP, false, false",
    "UNKNOWN, UP, false, false",
    "OUTSIDER, UP, false, true",
    "NOBODY, SHUTTING_DOWN, false, true",
    "NOBODY, RESTARTED, false, true",
    "UNKNOWN, RESTARTED, false, true"
  })
  void onlyAnEndBeforeAnySignalOvertakesAStop(
      ExitFacts.Signal signal, ExitFacts.Machine machine, boolean isOwn, boolean isFault) {
    begin(plan("app", true), plan("side", false));
    after(started("app"), started("side"));
    after(new LifeEvent.StopRequested());
    after(exited("side", 143, 0), judged("app", signal, machine));
    assertThat(reports.getLast().reason()).isEqualTo(isOwn ? Task.CONTAINER_EXITED : null);
    assertThat(MachineFault.in(reported("app").reason()).isPresent()).isEqualTo(isFault);
  }

  @Test
  void anEndThatMayFollowFromTheStopOfAnotherContainerOvertakesNothing() {
    begin(plan("app", true), plan("feeder", false, new Need("app", Until.START)));
    after(started("app"));
    after(started("feeder"));
    after(new LifeEvent.StopRequested());
    after(judged("app", ExitFacts.Signal.NOBODY, ExitFacts.Machine.UP), exited("feeder", 0, 0));
    assertThat(life.isOver()).isTrue();
    assertThat(reports.getLast().reason()).isNull();
  }
}
