package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.manager.waiting.Objection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides by ranks and guarantees whether a victim gives way. The page "Preemption and
 * reservations" states these rules.
 */
final class GuaranteeRule {

  private final SearchSpace space;
  private final PendingTasks pending;
  private final SharingPolicy policy;
  private final ShareUsage usage;
  private final Relocation relocation;

  /** Says how far a search has come, and so what the rule can know. */
  enum Stage {
    /** More victims may follow, and none of them will move. */
    PARTIAL,
    /** More victims may follow, and each that can move will find capacity. */
    OPTIMISTIC,
    COMPLETE
  }

  /** Says by what right the pending tasks take a resource. */
  private enum Claim {
    /** They stay within their share's guarantee of it. */
    GUARANTEE,
    /** They need it for GPUs that are guaranteed. */
    GPUS,
    RANK,
    NONE
  }

  /** Victims of one share with an equal case get the same verdict. */
  private record Case(
      ShareUsage.Scope scope,
      Resources amount,
      Allocation.Kind kind,
      Resources.Kind resource,
      Claim claim) {}

  GuaranteeRule(SearchSpace space) {
    this.space = space;
    this.pending = space.pending();
    this.policy = space.snapshot().policy();
    this.usage = new ShareUsage(space.snapshot(), space.reservations());
    this.relocation = new Relocation(space);
  }

  private boolean hasGuarantee(String share) {
    return !policy.quota(share).guarantee().equals(Resources.NONE);
  }

  /** Returns whether a guarantee may let the tasks preempt an equal or higher rank. */
  boolean reclaims() {
    return Stream.of(Resources.Kind.values()).anyMatch(kind -> reclaims(kind, 1));
  }

  /** Returns whether the victim leaves for a guarantee, and not only for a higher rank. */
  boolean reclaims(Victim victim, Selection chosen) {
    Claim claim = caseOf(victim, chosen).claim;
    return claim == Claim.GUARANTEE || claim == Claim.GPUS;
  }

  private boolean reclaims(Resources.Kind kind, int tasks) {
    String share = pending.entitlement().share();
    return pending.options().scope() == PreemptionOptions.Scope.ALL
        && hasGuarantee(share)
        && policy.quota(share).covers(kind, usage.of(ShareUsage.Scope.of(pending)), wanted(tasks));
  }

  private Resources wanted(int tasks) {
    return pending.amount(Math.max(tasks, pending.least()));
  }

  /** Judges some victims of a selection. */
  Optional<Objection> objection(Stream<Victim> victims, Selection chosen, Stage stage) {
    return victims
        .map(each -> caseOf(each, chosen))
        .distinct()
        .flatMap(each -> objection(each, chosen, stage).stream())
        .findFirst();
  }

  private Case caseOf(Victim victim, Selection chosen) {
    Resources.Kind resource = contested(victim, chosen);
    return new Case(
        ShareUsage.Scope.of(victim),
        victim.amount(),
        victim.first().kind(),
        resource,
        claim(victim, resource, chosen.tasks()));
  }

  /** Returns the victim's scarcest resource that the tasks lack, or else its scarcest. */
  private Resources.Kind contested(Victim victim, Selection chosen) {
    List<Resources.Kind> held = held(victim.amount()).toList();
    return held.stream()
        .filter(kind -> victim.instances().anyMatch(id -> space.lacks(kind, id, chosen)))
        .findFirst()
        .orElse(held.isEmpty() ? Resources.Kind.MEMORY : held.getFirst());
  }

  private static Stream<Resources.Kind> held(Resources amount) {
    return Resources.Kind.SCARCEST_FIRST.stream().filter(kind -> amount.get(kind) > 0);
  }

  private Claim claim(Victim victim, Resources.Kind resource, int tasks) {
    boolean isLower = pending.entitlement().outranks(victim.first().entitlement());
    if (!isOwn(victim.share()) && (isLower || victim.first().kind() != Allocation.Kind.DAEMON)) {
      if (reclaims(resource, tasks)) {
        return Claim.GUARANTEE;
      } else if (reclaims(Resources.Kind.GPU, tasks)) {
        return Claim.GPUS;
      }
    }
    return isLower ? Claim.RANK : Claim.NONE;
  }

  private boolean isOwn(String share) {
    return share.equals(pending.entitlement().share());
  }

  private Optional<Objection> objection(Case one, Selection chosen, Stage stage) {
    String share = one.scope.share();
    if (one.claim == Claim.NONE) {
      return Optional.of(new Objection(Objection.Rule.RANK));
    } else if (!hasGuarantee(share)) {
      return Optional.empty();
    } else if (!isOwn(share) && !isBorrowed(one, chosen, stage)) {
      return Optional.of(new Objection(Objection.Rule.GUARANTEE, share));
    }
    // Reservations could change hands for ever without a preempted task.
    boolean mayRepeat = pending.wasPreempted() || one.kind == Allocation.Kind.RESERVED;
    return mayRepeat && !sparesStrongerClaims(one, chosen, stage)
        ? Optional.of(
            new Objection(
                pending.wasPreempted() ? Objection.Rule.PREEMPTED_BEFORE : Objection.Rule.GUARANTEE,
                share))
        : Optional.empty();
  }

  private boolean isBorrowed(Case one, Selection chosen, Stage stage) {
    if (one.claim != Claim.GUARANTEE) {
      return keepsGuarantee(one, one.resource, chosen)
          && (one.amount.gpuMilli() == 0 || keepsGuarantee(one, Resources.Kind.GPU, chosen));
    }
    if (hasPlenty(one, one.resource, chosen)) {
      return true;
    }
    List<Victim> all = victims(one.scope, chosen);
    if (isPartlyBorrowed(one, all)) {
      return true;
    }
    return stage != Stage.PARTIAL
        && isPartlyBorrowed(one, all.stream().filter(each -> !relocation.canMove(each)).toList())
        && (stage == Stage.OPTIMISTIC
            || isPartlyBorrowed(one, relocation.withoutRoom(all, one.resource, chosen)));
  }

  /** Returns whether the share is above its guarantee until the last of these victims leaves. */
  private boolean isPartlyBorrowed(Case one, List<Victim> lost) {
    long last =
        one.kind == Allocation.Kind.WAITING
            ? one.amount.get(one.resource)
            : lost.stream().mapToLong(each -> each.amount().get(one.resource)).max().orElse(0);
    return left(one.scope, lost).get(one.resource) + last
        > quota(one).guarantee().get(one.resource);
  }

  private boolean keepsGuarantee(Case one, Resources.Kind kind, Selection chosen) {
    return hasPlenty(one, kind, chosen)
        || left(one.scope, victims(one.scope, chosen)).get(kind)
            >= quota(one).guarantee().get(kind);
  }

  /** Returns whether the share keeps its guarantee even if all its victims count. That is cheap. */
  private boolean hasPlenty(Case one, Resources.Kind kind, Selection chosen) {
    return !one.scope.withReservations()
        && usage.of(one.scope).get(kind) - chosen.stoppedOf(one.scope.share()).get(kind)
            >= quota(one).guarantee().get(kind);
  }

  /** Returns whether the victim's share gets no claim that is stronger than this one. */
  private boolean sparesStrongerClaims(Case one, Selection chosen, Stage stage) {
    return one.claim == Claim.GPUS
        || held(one.amount)
            .takeWhile(kind -> one.claim == Claim.RANK || kind != one.resource)
            .allMatch(
                kind -> keepsGuarantee(one, kind, chosen) || inherits(one, kind, chosen, stage));
  }

  /** Returns whether the pending tasks take the victim's place within their share's guarantee. */
  private boolean inherits(Case one, Resources.Kind kind, Selection chosen, Stage stage) {
    ShareUsage.Scope own =
        new ShareUsage.Scope(one.scope.share(), false, one.scope.withReservations());
    Resources used = stage == Stage.COMPLETE ? left(own, victims(own, chosen)) : Resources.NONE;
    return isOwn(one.scope.share()) && quota(one).covers(kind, used, wanted(chosen.tasks()));
  }

  private static List<Victim> victims(ShareUsage.Scope scope, Selection chosen) {
    return chosen.victims().values().stream().filter(scope::includes).toList();
  }

  private Resources left(ShareUsage.Scope scope, List<Victim> lost) {
    return lost.stream().map(Victim::amount).reduce(usage.of(scope), Resources::minus);
  }

  private Quota quota(Case one) {
    return policy.quota(one.scope.share());
  }
}
