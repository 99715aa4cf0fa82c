package dev.ordinal.engine.capacity;

import dev.ordinal.common.Backoff;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.Optional;

/** Decides the steps of a machine that do not depend on the demand. */
record MachineLife(MachinePool pool, Member member, Moment now) {
  private static final Duration RETRY_MIN = Duration.ofSeconds(10);
  private static final Duration RETRY_MAX = Duration.ofMinutes(10);

  /** A machine that has never joined is deleted a last time after this long. */
  private static final long DOUBT_SECONDS = 86_400;

  private static final int DELETIONS_IN_DOUBT = 3;

  /** Returns when to try again after this many failures in a row. */
  static Moment retryAfter(int failures, Moment now) {
    return PoolMachine.after(now, Backoff.ceiling(RETRY_MIN, RETRY_MAX, failures).toSeconds());
  }

  Optional<MachineStep> next() {
    return switch (member.machine().phase()) {
      case BOOTING -> join().or(this::giveUp);
      case READY -> departure().or(this::newInstance);
      case DRAINING -> departure().or(this::endOfDraining);
      case DELETING, DELETED ->
          member.ended(Member.Action.DELETE).map(this::afterDeletion).or(this::deletion);
    };
  }

  private Optional<MachineStep> join() {
    PoolMachine machine = member.machine();
    String instance = member.seen().instance();
    return instance == null || !member.seen().isConnected()
        ? Optional.empty()
        : step(
            machine.joined(instance, now),
            member.isIn(PoolMachine.Phase.BOOTING)
                ? "has joined after " + Phrases.between(machine.since(), now)
                : "has joined late, and is used");
  }

  /** After a failover, nobody knows how the command has ended. Then only the time decides. */
  private Optional<MachineStep> giveUp() {
    Optional<String> failure = member.ended(Member.Action.CREATE).map(Member.Command::failure);
    if (failure.isPresent()) {
      return toDelete("was not created: the command " + failure.get());
    }
    return member.machine().hasComeDue(now) && !member.runsCommand()
        ? toDelete(
            "has not joined within "
                + Phrases.between(now, PoolMachine.after(now, pool.bootSeconds())))
        : Optional.empty();
  }

  private Optional<MachineStep> departure() {
    return member.seen().instance() == null && !member.seen().hasData()
        ? toDelete("has left the cluster")
        : Optional.empty();
  }

  /** The record keeps the former instance while there is data, as that may be known by its ID. */
  private Optional<MachineStep> newInstance() {
    return Optional.ofNullable(member.seen().instance())
        .filter(id -> !id.equals(member.machine().instance()) && !member.seen().hasData())
        .map(id -> MachineStep.silently(member, member.machine().joined(id, now)));
  }

  private Optional<MachineStep> endOfDraining() {
    Member.Sighting seen = member.seen();
    if (seen.isActive()) {
      return step(
          member.machine().entering(PoolMachine.Phase.READY, now, null),
          "was activated again, and stays");
    }
    return seen.isInUse() || (seen.hasTasks() && !member.machine().hasComeDue(now))
        ? Optional.empty()
        : Optional.of(
            MachineStep.silently(
                member, member.machine().entering(PoolMachine.Phase.DELETING, now, now)));
  }

  private Optional<MachineStep> deletion() {
    PoolMachine machine = member.machine();
    if (member.runsCommand()) {
      return Optional.empty();
    }
    return join()
        .filter(_ -> machine.instance() == null)
        .or(() ->
            Optional.of(new MachineStep(member, machine, true, null))
                .filter(_ -> machine.hasComeDue(now)));
  }

  /** A cloud may still carry out a request that has timed out, after the deletion found nothing. */
  private MachineStep afterDeletion(Member.Command command) {
    PoolMachine machine = member.machine();
    if (command.failure() != null) {
      return MachineStep.to(
          member,
          machine.afterFailedDeletion(retryAfter(machine.failedDeletions() + 1, now)),
          "was not deleted: the command " + command.failure());
    } else if (machine.instance() != null) {
      return MachineStep.to(member, null, "is deleted");
    } else if (machine.deletions() == 0) {
      return MachineStep.to(
          member,
          machine.afterDeletion(now, PoolMachine.after(now, pool.bootSeconds())),
          "is deleted");
    }
    PoolMachine after = machine.afterDeletion(now, PoolMachine.after(now, DOUBT_SECONDS));
    return new MachineStep(
        member, after.deletions() < DELETIONS_IN_DOUBT ? after : null, false, null);
  }

  private Optional<MachineStep> toDelete(String why) {
    return step(member.machine().entering(PoolMachine.Phase.DELETING, now, now), why);
  }

  private Optional<MachineStep> step(PoolMachine after, String what) {
    return Optional.of(MachineStep.to(member, after, what));
  }
}
