package dev.ordinal.testkit.reference;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.testkit.reference.model.Attempt;
import dev.ordinal.testkit.reference.model.JobOrder;
import dev.ordinal.testkit.reference.model.Known;
import dev.ordinal.testkit.reference.model.Reference;
import dev.ordinal.testkit.reference.model.Terms;
import dev.ordinal.testkit.reference.model.Terms.Form;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import dev.ordinal.testkit.reference.model.Work;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The steps that let schedulers compete for long enough to show whether work gets done. */
record Contending(World world, Reference model) {
  private static final int ROUND_SECONDS = 10;
  private static final int ROUNDS = 32;
  private static final int FLOOD_TASKS = 40;
  private static final int FROZEN_ROUNDS = 24;
  private static final int RESERVATION_SECONDS = 125;
  private static final int LONG = 3_600;

  Contending(World world) {
    this(world, world.model);
  }

  void startPolicies() {
    world.hasPolicies = true;
    for (JobOrder policy : JobOrder.values()) {
      world.cluster.jobs().schedule(policy.scheduler(), state -> plan(policy, state));
    }
  }

  private static JobPlan plan(JobOrder policy, SchedulerState state) {
    if (policy == JobOrder.FILLING) {
      return JobPlan.fill(state, state.jobs(), true);
    }
    Comparator<Job> remaining =
        Comparator.comparingDouble(
            job -> Double.parseDouble(job.getTagsOrThrow("duration")) - state.attained(job));
    JobPlan plan = JobPlan.arrange(state, state.jobs().stream().sorted(remaining).toList());
    if (policy == JobOrder.INSISTENT) {
      state.jobs().stream()
          .filter(job -> job.getPlacesCount() == 0 && !plan.contains(job))
          .forEach(plan::start);
    }
    return plan;
  }

  private Terms terms(int precedence, int cores, int count, Form form, boolean isSlow) {
    return new Terms(
        Kind.JOB,
        "default",
        world.oneOf(List.of("red", "blue")),
        precedence,
        cores,
        count,
        form,
        0,
        0,
        0,
        isSlow);
  }

  private Work submit(@Nullable JobOrder policy, Terms terms, int duration) {
    Work job = new Submitting(world).newJobOf(policy, terms, duration);
    world.rest();
    return job;
  }

  private void cancel(Work job) {
    world.product.verb("batch cancel " + job).accepted();
    job.cancel(Known.YES);
    model.progress.changed();
  }

  private void passRound() {
    world.cluster.loop().markActive();
    world.cluster.advance(Duration.ofSeconds(ROUND_SECONDS));
    world.rest();
  }

  private List<Attempt> endingPrograms() {
    return model.attempts.values().stream()
        .filter(each -> !each.isToldToStop() && !each.work.is(Kind.SERVICE))
        .toList();
  }

  /** A stream of small tasks keeps the cluster full, and a large urgent job arrives. */
  void flood() {
    if (!model.isServed(Kind.JOB)) {
      return;
    }
    Submitting user = new Submitting(world);
    Work stream =
        submit(
            world.oneIn(2) ? null : user.anyPolicy(),
            terms(world.oneOf(List.of(100, 500)), 1, FLOOD_TASKS, Form.PLAIN, false),
            LONG);
    boolean isGang = world.oneIn(3);
    Work urgent =
        submit(
            user.anyPolicy(),
            terms(1000, 2, isGang ? 2 : 1, isGang ? Form.GANG : Form.PLAIN, false),
            world.oneOf(List.of(1, LONG)));
    for (int round = 0; round < ROUNDS && urgent.running.isEmpty(); round++) {
      endingPrograms().stream().findFirst().ifPresent(each -> new Changing(world).exit(each, 0));
      world.rest();
      passRound();
    }
    cancel(stream);
    cancel(urgent);
  }

  /** Only time passes, for longer than any preemption takes. */
  void standStill() {
    world.product.log("nothing changes");
    for (int round = 0; round < ROUNDS / 3 && model.isCalm(); round++) {
      passRound();
    }
  }

  /** A machine freezes while a suspended job stops there, and the other one becomes free. */
  void freezeDuringStop() {
    if (!world.hasPolicies || !model.isServed(Kind.JOB) || model.settings.givesUpMachines) {
      return;
    }
    Work victim = submit(JobOrder.SHORTEST, terms(900, 1, 1, Form.PLAIN, true), LONG);
    Work shorter = submit(JobOrder.SHORTEST, terms(900, 1, 5, Form.PLAIN, false), 1);
    Optional<Attempt> stopping = victim.running.stream().filter(Attempt::isToldToStop).findAny();
    cancel(shorter);
    stopping.ifPresent(this::freeze);
    cancel(victim);
  }

  private void freeze(Attempt stopping) {
    int seconds = FROZEN_ROUNDS * ROUND_SECONDS;
    long until = world.now() + seconds * 1000L;
    world.product.log(stopping.machine + " freezes");
    world.disturb(seconds + RESERVATION_SECONDS);
    world.machines.stream()
        .filter(each -> each.name().equals(stopping.machine))
        .forEach(each -> each.freezeAgent(Duration.ofSeconds(seconds)));
    world.rest();
    endingPrograms().forEach(each -> new Changing(world).exit(each, 0));
    stopping.work.isStuck = true;
    while (world.now() < until - ROUND_SECONDS * 1000L) {
      passRound();
    }
    stopping.work.isStuck = false;
    new Operating(world).recover();
  }
}
