package dev.ordinal.kubernetes;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Admission;
import dev.ordinal.kubernetes.plan.Charge;
import dev.ordinal.kubernetes.plan.Correction;
import dev.ordinal.kubernetes.plan.Devices;
import dev.ordinal.kubernetes.plan.Ledger;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.ClaimState;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Residents;
import dev.ordinal.kubernetes.plan.Standing;
import dev.ordinal.kubernetes.plan.Subject;
import dev.ordinal.kubernetes.plan.Subject.DeviceName;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Survey;
import dev.ordinal.kubernetes.plan.Survey.Verdict;
import dev.ordinal.kubernetes.plan.Waiters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Commits admissions, or returns the reason for a refusal. The caches suffice to admit. Before a
 * refusal, it reads from the API server whatever is in the way.
 */
record Admitter(Cluster cluster, Store store, Reconciler reconciler, Readiness readiness) {
  /** Below the 10 s for which the API server waits. */
  private static final Duration REVIEW_MAX = Duration.ofSeconds(8);

  private static final Duration PAUSE_MIN = Duration.ofMillis(20);
  private static final Duration PAUSE_MAX = Duration.ofMillis(400);

  Optional<String> admit(Charge claim, Standing standing, boolean isDryRun) {
    Ledger ledger = readiness.require(store.cached());
    if (!isDryRun
        && !new Waiters(ledger, claim.node()).precede(claim)
        && cluster.cachedNominees(claim, standing).isEmpty()) {
      Charge checked =
          cluster.cached(new NodeName(claim.node())) instanceof NodeState node
              ? claim.checkedBy(node)
              : claim;
      Transaction change = new Admission(ledger, checked).transaction();
      if (counts(store.commitInBatch(change).join())) {
        return Optional.empty();
      }
    }
    return admitAfterSurvey(claim, standing, isDryRun);
  }

  private Optional<String> admitAfterSurvey(Charge claim, Standing standing, boolean isDryRun) {
    long began = System.nanoTime();
    while (since(began).compareTo(REVIEW_MAX) < 0) {
      Duration waited = since(began);
      switch (survey(claim, standing).orElse(null)) {
        case null -> {}
        case Verdict.Unchecked _ -> {
          return Optional.empty();
        }
        case Verdict.Charged(Transaction change) -> {
          if (isDryRun || commit(change)) {
            return Optional.empty();
          }
        }
        case Verdict.Blocked(String reason, Duration patience, Optional<Transaction> meanwhile) -> {
          meanwhile.filter(_ -> !isDryRun).ifPresent(this::commit);
          if (waited.compareTo(patience) >= 0) {
            return Optional.of(reason);
          }
          Uninterruptibles.sleepUninterruptibly(
              Duration.ofNanos(
                  Math.clamp(waited.toNanos(), PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos())));
        }
      }
    }
    // A failure would let the pod pass under the policy Ignore.
    return Optional.of(
        "the charges in the way of %s kept changing for %d s, so try again"
            .formatted(claim.pod(), REVIEW_MAX.toSeconds()));
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  /** Empty if that depends on charges which had to be corrected, or have changed meanwhile. */
  private Optional<Verdict> survey(Charge claim, Standing standing) {
    Correction correction = reconciler.correction(readiness.require(store.current()));
    List<Subject> subjects = new ArrayList<>(List.of(claim.pod()));
    if (claim.hasNode()) {
      NodeName node = new NodeName(claim.node());
      subjects.add(node);
      subjects.addAll(store.holders(correction.ledger().poolKey(node.name())));
      subjects.addAll(cluster.cachedNominees(claim, standing));
    }
    Map<Subject, Observation> seen = cluster.readAll(subjects);
    Optional<Verdict> verdict =
        reconciler.correctAll(correction, seen.values())
            ? Optional.empty()
            : new Survey(correction.ledger(), seen, claim, standing).verdict();
    return verdict.or(() ->
        new Residents(seen)
            .objection(claim, standing)
            .map(reason -> new Verdict.Blocked(reason, Duration.ZERO, Optional.empty())));
  }

  /** {@code wanted} has the version of the claim that it replaces. */
  Optional<String> admit(ClaimState wanted, boolean isDryRun) {
    for (int attempt = 0; attempt < Store.ATTEMPTS_MAX; attempt++) {
      Devices devices = new Devices(readiness.require(store.current()));
      Optional<DeviceName> taken = devices.taken(wanted);
      if (taken.isEmpty() && (isDryRun || commit(devices.admission(wanted)))) {
        return Optional.empty();
      }
      List<Subject> holders =
          taken.map(device -> confirmedHolders(wanted, device)).orElse(List.of());
      if (!holders.isEmpty()) {
        return Optional.of("%s is allocated to %s".formatted(taken.get(), holders.getFirst()));
      }
    }
    return Optional.of("the devices of %s keep changing, so try again".formatted(wanted.subject()));
  }

  /** Empty if the store had to be corrected. That covers all wanted devices at once. */
  private List<Subject> confirmedHolders(ClaimState wanted, DeviceName taken) {
    Correction correction = reconciler.correction(readiness.require(store.current()));
    Ledger ledger = correction.ledger();
    List<Observation> seen =
        wanted.devices().stream()
            .flatMap(device -> store.holders(ledger.poolKey(device)).stream())
            .distinct()
            .map(cluster::read)
            .toList();
    return reconciler.correctAll(correction, seen)
        ? List.of()
        : store.holders(ledger.poolKey(taken));
  }

  private boolean commit(Transaction change) {
    return counts(store.commit(change).join());
  }

  /** Another store may have taken over during the commit. */
  private boolean counts(Outcome outcome) {
    readiness.require();
    return !Store.isOutdated(outcome);
  }
}
