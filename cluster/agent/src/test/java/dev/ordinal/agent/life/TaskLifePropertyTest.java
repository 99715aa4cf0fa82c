package dev.ordinal.agent.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.life.ContainerPlan.Need;
import dev.ordinal.agent.life.ContainerPlan.Restart;
import dev.ordinal.agent.life.ContainerPlan.Until;
import dev.ordinal.manager.model.Container.Observed;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Random tasks on a machine where anything fails or exits at any time, and agents restart. */
class TaskLifePropertyTest {
  private static final int SEEDS = 2_000;

  @Test
  void orderRestartsAndReportsFollowTheRulesAndEveryTaskEnds() {
    Long chosen = Long.getLong("seed");
    Set<String> seen = new TreeSet<>();
    for (long seed : chosen == null ? LongStream.range(0, SEEDS).toArray() : new long[] {chosen}) {
      try {
        new Machine(new Random(seed), seen).run();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError(
            "repeat with: mvn test -pl cluster/agent -am -Dtest=TaskLifePropertyTest -Dseed="
                + seed,
            failure);
      }
    }
    if (chosen == null) {
      assertThat(seen)
          .contains(
              "START", "HEALTHY", "COMPLETE", "SUCCESS", "restart", "ordered stop", "timeout");
    }
  }

  /** The true state of a container. */
  private static final class Box {
    private final ContainerPlan plan;
    private boolean isPulled;
    private boolean isRunning;
    private boolean isSignalled;
    private long startedMillis = -1;
    private HealthStatus health = HealthStatus.UNKNOWN;
    private @Nullable ContainerExit exit;

    Box(ContainerPlan plan) {
      this.plan = plan;
    }

    LifeEvent started() {
      return new LifeEvent.Started(
          plan.name(), new ContainerStart(startedMillis, List.of(), Observed.of(health)));
    }

    boolean mayRestart() {
      ContainerExit last = exit;
      return last != null
          && !isSignalled
          && plan.restart().isPresent()
          && last.ranMillis() >= 10
          && !Integer.valueOf(0).equals(last.code());
    }
  }

  private static final class Machine {
    private final Random random;
    private final Set<String> seen;
    private final List<ContainerPlan> plans = new ArrayList<>();
    private final Map<String, Box> boxes = new TreeMap<>();
    private final List<LifeAction> pending = new ArrayList<>();
    private TaskLife life;
    private @Nullable TaskReport last;
    private boolean isStopRequested;
    private long nowMillis;

    Machine(Random random, Set<String> seen) {
      this.random = random;
      this.seen = seen;
      for (int count = random.nextInt(1, 6); plans.size() < count; ) {
        plans.add(plan(plans.size() == count - 1 || random.nextInt(4) == 0));
        boxes.put(plans.getLast().name(), new Box(plans.getLast()));
      }
      Collections.shuffle(plans, random);
      this.life = new TaskLife(plans);
    }

    private ContainerPlan plan(boolean essential) {
      List<Need> needs = new ArrayList<>();
      for (ContainerPlan earlier : plans) {
        if (random.nextInt(3) == 0) {
          int conditions = earlier.essential() ? 2 : 4; // ECS refuses to await an essential's end.
          needs.add(
              new Need(earlier.name(), List.of(Until.values()).get(random.nextInt(conditions))));
        }
      }
      return new ContainerPlan(
          "c" + plans.size(),
          essential,
          needs,
          random.nextInt(3) == 0 ? 30 : 0,
          Optional.of(new Restart(List.of(0), 10)).filter(_ -> random.nextBoolean()));
    }

    void run() {
      decide();
      for (int step = 0; step < 10_000 && !life.isOver(); step++) {
        nowMillis += random.nextInt(3);
        int choice = random.nextInt(100);
        if (choice == 0) {
          isStopRequested = true;
          life.observe(new LifeEvent.StopRequested());
        } else if (choice == 1) {
          restartAgent();
        } else if (choice < 30) {
          disturb(box(plans.get(random.nextInt(plans.size())).name()));
        } else if (!pending.isEmpty()) {
          complete(pending.remove(random.nextInt(pending.size())));
        }
        decide();
      }
      assertThat(life.isOver()).isTrue();
      assertThat(boxes.values()).noneMatch(box -> box.isRunning);
      assertThat(pending).noneMatch(LifeAction.Start.class::isInstance);
    }

    /** Actions under way are lost, and the new agent knows only what the machine shows. */
    private void restartAgent() {
      pending.clear();
      life = new TaskLife(plans);
      if (last != null && last.status() == TaskStatus.RUNNING && random.nextBoolean()) {
        life.observe(new LifeEvent.KnownAsRunning());
      }
      last = null;
      if (isStopRequested) {
        life.observe(new LifeEvent.StopRequested());
      }
      for (Box box : boxes.values()) {
        box.isSignalled = false;
        if (box.startedMillis >= 0) {
          life.observe(box.started());
        }
        if (box.exit != null) {
          life.observe(new LifeEvent.Exited(box.plan.name(), box.exit));
        }
      }
    }

    private void disturb(Box box) {
      if (box.isRunning && random.nextInt(3) == 0) {
        exit(box, random.nextInt(2));
      } else if (box.isRunning) {
        box.health = random.nextInt(5) == 0 ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY;
        life.observe(new LifeEvent.Checked(box.plan.name(), box.health));
      }
    }

    private void exit(Box box, int code) {
      if (box.isRunning) {
        box.isRunning = false;
        box.exit = new ContainerExit(code, null, nowMillis - box.startedMillis);
        life.observe(new LifeEvent.Exited(box.plan.name(), box.exit));
      }
    }

    private void complete(LifeAction action) {
      boolean fails = random.nextInt(30) == 0;
      switch (action) {
        case LifeAction.Pull(var name) -> {
          box(name).isPulled = !fails;
          life.observe(
              fails ? new LifeEvent.Failed(name, "pull", null) : new LifeEvent.Pulled(name));
        }
        case LifeAction.Start(var name) when fails ->
            life.observe(new LifeEvent.Failed(name, "no", null));
        case LifeAction.Start(var name) -> {
          Box box = box(name);
          box.isRunning = true;
          box.startedMillis = nowMillis;
          box.health = HealthStatus.UNKNOWN;
          box.exit = null;
          life.observe(box.started());
        }
        case LifeAction.Stop(var name) -> exit(box(name), 143);
        case LifeAction.StopWithin _, LifeAction.CancelStart _ ->
            throw new AssertionError("it is not cut off");
        case LifeAction.Report _ -> throw new AssertionError("reports have no outcome");
      }
    }

    private void decide() {
      for (LifeAction action : life.decide(nowMillis)) {
        assertThat(pending).doesNotContain(action);
        switch (action) {
          case LifeAction.Pull(var name) -> assertThat(box(name).startedMillis).isNegative();
          case LifeAction.Start(var name) -> checkStart(box(name));
          case LifeAction.Stop(var name) -> checkStop(box(name));
          case LifeAction.StopWithin _, LifeAction.CancelStart _ ->
              throw new AssertionError("it is not cut off");
          case LifeAction.Report(var report) -> checkOrder(report);
        }
        if (!(action instanceof LifeAction.Report)) {
          pending.add(action);
        }
      }
      assertThat(life.decide(nowMillis)).as("nothing is left to decide").isEmpty();
      assertThat(life.deadlineMillis().orElse(Long.MAX_VALUE)).isGreaterThan(nowMillis);
      if (last != null) {
        last.containers().forEach(this::checkTruth);
      }
    }

    private void checkStart(Box box) {
      assertThat(isStopRequested || box.isRunning).isFalse();
      if (box.startedMillis >= 0) {
        assertThat(box.mayRestart()).isTrue();
        seen.add("restart");
        return;
      }
      assertThat(box.isPulled).isTrue();
      for (Need need : box.plan.needs()) {
        Box other = box(need.container());
        boolean isMet =
            switch (need.until()) {
              case START -> other.startedMillis >= 0;
              case HEALTHY -> other.isRunning && other.health == HealthStatus.HEALTHY;
              case COMPLETE -> other.exit != null;
              case SUCCESS -> other.exit != null && Integer.valueOf(0).equals(other.exit.code());
            };
        assertThat(isMet).as("%s of %s", need, box.plan).isTrue();
        seen.add(need.until().name());
      }
    }

    private void checkStop(Box box) {
      assertThat(box.isRunning).isTrue();
      assertThat(
              isStopRequested
                  || boxes.values().stream()
                      .anyMatch(each -> each.plan.essential() && !each.isRunning))
          .as("the task has a reason to stop")
          .isTrue();
      box.isSignalled = true;
      for (Box other : boxes.values()) {
        if (needs(other, box)) {
          assertThat(other.isRunning).isFalse();
          assertThat(pending).doesNotContain(new LifeAction.Start(other.plan.name()));
          seen.add(other.isSignalled ? "ordered stop" : "stop");
        }
      }
    }

    private boolean needs(Box from, Box to) {
      return from.plan.needs().stream()
          .map(need -> box(need.container()))
          .anyMatch(direct -> direct.equals(to) || needs(direct, to));
    }

    private void checkOrder(TaskReport report) {
      if (last != null) {
        assertThat(report.status()).isGreaterThanOrEqualTo(last.status());
        for (int i = 0; i < plans.size(); i++) {
          assertThat(report.containers().get(i).status())
              .isGreaterThanOrEqualTo(last.containers().get(i).status());
        }
      }
      if (report.status() == TaskStatus.RUNNING) {
        assertThat(boxes.values()).allMatch(box -> !box.plan.essential() || box.startedMillis >= 0);
      }
      last = report;
    }

    /** The last report always says what is true now. */
    private void checkTruth(TaskReport.OfContainer told) {
      Box box = box(told.name());
      if (box.isRunning) {
        assertThat(told.status()).isEqualTo(TaskStatus.RUNNING);
        assertThat(told.runtime().healthStatus()).isEqualTo(box.health);
      } else if (box.exit != null && !pending.contains(new LifeAction.Start(told.name()))) {
        assertThat(told.status()).isEqualTo(TaskStatus.STOPPED);
        assertThat(told.exitCode()).isEqualTo(box.exit.code());
      }
      if (String.valueOf(told.reason()).contains("startTimeout")) {
        seen.add("timeout");
      }
    }

    private Box box(String name) {
      return Objects.requireNonNull(boxes.get(name));
    }
  }
}
