package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.waiting.Objection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides who may leave for the pending tasks, and remembers why others may not. */
final class VictimRule {

  private final SearchSpace.Mode mode;
  private final PendingTasks pending;
  private final ClusterSnapshot snapshot;
  private final GuaranteeRule guarantees;
  private final Set<Objection> objections = new LinkedHashSet<>();

  VictimRule(SearchSpace space) {
    this.mode = space.mode();
    this.pending = space.pending();
    this.snapshot = space.snapshot();
    this.guarantees = new GuaranteeRule(space);
  }

  List<Objection> objections() {
    return List.copyOf(objections);
  }

  /** Returns whether a victim was refused that other choices might have allowed. */
  boolean hasMetLimit() {
    return objections.stream()
        .anyMatch(each ->
            switch (each.rule()) {
              case GUARANTEE, PREEMPTED_BEFORE, HEALTHY_MINIMUM -> true;
              case FAILING, MIN_RUN_TIME, PROTECTED, STOP_TIMEOUT, SCOPE, RANK -> false;
            });
  }

  /** Returns false if no allocation of this rank or a higher one may leave. */
  boolean reaches(Entitlement who) {
    return mode.waits()
        || pending.entitlement().outranks(who)
        || guarantees.reclaims()
        || refuse(new Objection(Objection.Rule.RANK));
  }

  /** Applies the rules that do not depend on other victims. */
  boolean mayLeave(Victim victim) {
    Allocation first = victim.first();
    return switch (mode) {
      case PASS -> false;
      case PREEMPT ->
          reaches(first.entitlement())
              && isInScope(first)
              && victim.members().stream().filter(Allocation::isTask).allMatch(this::canStop);
      case WAIT -> pending.mayWaitFor(first, snapshot.now());
      case MOVE ->
          pending.mayWaitFor(first, snapshot.now())
              && first.createdAt().millis()
                  > snapshot.reservations().of(pending.owner()).getLast().since().millis();
    };
  }

  private boolean isInScope(Allocation victim) {
    return pending.options().scope() == PreemptionOptions.Scope.ALL
        || victim.entitlement().scheduler().equals(pending.entitlement().scheduler())
        || refuse(new Objection(Objection.Rule.SCOPE));
  }

  private boolean canStop(Allocation task) {
    return objectionToStop(task, snapshot, pending.options().stopMillisMax())
        .map(this::refuse)
        .orElse(true);
  }

  /** Returns why a task cannot give way now, whoever wants its capacity. */
  static Optional<Objection> objectionToStop(
      Allocation task, ClusterSnapshot snapshot, long stopMillisMax) {
    if (task.ageSeconds(snapshot.now()) < snapshot.policy().minRunSeconds()) {
      return Optional.of(new Objection(Objection.Rule.MIN_RUN_TIME, task.group()));
    } else if (task.stopMillis() > stopMillisMax) {
      return Optional.of(new Objection(Objection.Rule.STOP_TIMEOUT, task.group()));
    }
    return snapshot.isProtected(task)
        ? Optional.of(new Objection(Objection.Rule.PROTECTED, task.group()))
        : Optional.empty();
  }

  /** Returns whether the victim that was added last may leave together with the others. */
  boolean allows(Victim last, Selection chosen, GuaranteeRule.Stage stage) {

    return mode.waits() || (yields(Stream.of(last), chosen, stage) && keepsMinimum(last, chosen));
  }

  /** Returns false if the victim cannot join those that are chosen, whoever else does. */
  boolean mayJoin(Victim victim, Selection chosen) {
    return mayLeave(victim) && allows(victim, chosen.with(victim), GuaranteeRule.Stage.OPTIMISTIC);
  }

  /** Judges all victims again, because their verdicts depend on the slots and on later victims. */
  boolean allows(Selection complete) {
    return mode.waits()
        || snapshot.policy().quotas().isEmpty()
        || yields(complete.victims().values().stream(), complete, GuaranteeRule.Stage.COMPLETE);
  }

  private boolean yields(Stream<Victim> victims, Selection chosen, GuaranteeRule.Stage stage) {
    return guarantees.objection(victims, chosen, stage).map(this::refuse).orElse(true);
  }

  private boolean keepsMinimum(Victim leaving, Selection chosen) {
    Allocation victim = leaving.first();
    return !victim.isLongRunning()
        || chosen.leaving().stream()
                .filter(each ->
                    each.isTask()
                        && each.group().equals(victim.group())
                        && snapshot.isHealthy(each))
                .count()
            <= snapshot.spareTasks(victim.group())
        || (snapshot.yieldsToGuarantees(victim.group()) && guarantees.reclaims(leaving, chosen))
        || refuse(new Objection(Objection.Rule.HEALTHY_MINIMUM, victim.group()));
  }

  private boolean refuse(Objection objection) {
    objections.add(objection);
    return false;
  }
}
