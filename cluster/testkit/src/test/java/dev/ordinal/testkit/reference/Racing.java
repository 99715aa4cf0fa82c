package dev.ordinal.testkit.reference;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.reference.model.Attempt;
import dev.ordinal.testkit.reference.model.Reference;
import dev.ordinal.testkit.reference.model.Terms.Form;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import java.time.Duration;
import java.util.List;

/** The steps after which the exit code and the stored stop of a task each suggest a wrong end. */
record Racing(World world) {
  private static final Duration LATE_REPORT = Duration.ofMillis(100);

  /** Covers the shutdown, and the capacity that services keep for their replacements. */
  private static final int REBOOT_SECONDS = 180;

  /** A program ends by itself, and is told to stop before its agent has reported that. */
  void stopTooLate() {
    Reference model = world.model;
    if (model.isCalm()) {
      world
          .any(
              model.attempts.values().stream()
                  .filter(each ->
                      !each.isToldToStop()
                          && each.work.is(Kind.JOB)
                          && each.work.terms.form() != Form.GANG))
          .ifPresent(this::stopTooLate);
    }
  }

  private void stopTooLate(Attempt program) {
    String reason =
        world.oneOf(
            List.of(
                new Preemptor("job:other", "red", 1000).reason(),
                Preemptor.suspending(Entitlement.ofGroup("job:" + program.work.name)).reason(),
                Task.STOPPED_BY_USER));
    world.machines.stream()
        .filter(each -> each.name().equals(program.machine))
        .forEach(each -> each.freezeAgent(LATE_REPORT));
    new Changing(world).exit(program, world.oneIn(4) ? 1 : 0);
    world.product.log("%s is told to stop: %s".formatted(program, reason));
    world.cluster.store().update(draft -> draft.stop(world.cluster.name(), program.task, reason));
    world.cluster.advance(LATE_REPORT);
  }

  /** A machine reboots, with or without its agent. Its programs answer the signal with 0. */
  void reboot() {
    if (!world.model.isCalm()) {
      return;
    }
    SimulatedInstance machine = world.oneOf(world.machines);
    world.disturb(REBOOT_SECONDS);
    if (world.oneIn(2)) {
      world.product.log(machine + " loses its agent");
      machine.crashAgent();
    }
    world.product.log(machine + " reboots");
    machine.shutDown();
    world.cluster.advanceUntil(() -> !machine.isOn());
    machine.powerOn();
    world.cluster.advance(Duration.ofSeconds(2));
  }
}
