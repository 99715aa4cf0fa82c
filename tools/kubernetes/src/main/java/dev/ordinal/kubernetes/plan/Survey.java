package dev.ordinal.kubernetes.plan;

import com.google.common.math.LongMath;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Judges a request that the store alone cannot admit: its node looks full, or is nominated for a
 * pod of higher priority. It refuses only what the kubelet would fail, or what would take capacity
 * that another pod was promised.
 */
public final class Survey {
  /** How long a request waits for the victims of a nominee to be marked as terminating. */
  static final Duration PATIENCE = Duration.ofSeconds(2);

  /** How long it waits for doubtful charges to lapse or to become real. */
  static final Duration PATIENCE_MAX = Duration.ofSeconds(7);

  /** What to do with the request. */
  public sealed interface Verdict {
    /** Admit it if the transaction commits, and otherwise survey again. */
    record Charged(Transaction transaction) implements Verdict {}

    /** Admit it without a charge. */
    record Unchecked() implements Verdict {}

    /**
     * Commit {@code meanwhile}. Refuse the request once it has waited for {@code patience}, and
     * until then survey again.
     */
    record Blocked(String reason, Duration patience, Optional<Transaction> meanwhile)
        implements Verdict {
      Blocked(String reason, Duration patience) {
        this(reason, patience, Optional.empty());
      }
    }
  }

  /** The charge of another pod on the node, and that pod if it exists. */
  private record Rival(Charge charge, Optional<PodState> owner) {
    /** What the pod takes for certain, or has been promised. */
    Amounts firm() {
      Optional<PodState> resident = owner.filter(pod -> pod.node().equals(charge.node()));
      return resident
          .map(pod -> pod.standing().granted())
          .orElse(charge.isDoubtful(owner) ? Amounts.NONE : charge.amounts());
    }

    boolean isOpen() {
      return charge.isOpen(owner);
    }

    boolean is(Predicate<Standing> kind) {
      return owner.filter(PodState::isBound).map(PodState::standing).filter(kind).isPresent();
    }
  }

  private final Ledger ledger;
  private final Map<Subject, Observation> seen;
  private final Charge claim;
  private final Standing standing;
  private final Admission admission;
  private final Waiters waiters;

  /** All charges on the node that belong to a pod in {@link #seen}. */
  private final List<Charge> charges;

  /**
   * @param ledger needs no {@link Correction} for any of {@code seen}
   * @param seen the node, the holders of its pool, its nominees, and the pod of {@code claim}, all
   *     read after the ledger
   */
  public Survey(Ledger ledger, Map<Subject, Observation> seen, Charge claim, Standing standing) {
    this.ledger = ledger;
    this.seen = seen;
    this.standing = standing;
    Charge current = claim.isBinding() ? owner(claim).map(claim::of).orElse(claim) : claim;
    this.claim = node(claim).map(current::checkedBy).orElse(current);
    this.admission = new Admission(ledger, this.claim);
    this.waiters = new Waiters(ledger, claim.node());
    this.charges =
        seen.keySet().stream()
            .flatMap(each -> each instanceof PodName pod ? chargesOf(pod) : Stream.empty())
            .filter(charge -> charge.node().equals(claim.node()))
            .toList();
  }

  private Stream<Charge> chargesOf(PodName pod) {
    return ledger.entries(pod).stream().map(Ledger.Entry::charge).filter(Charge::hasNode);
  }

  private Optional<PodState> owner(Charge charge) {
    return seen.get(charge.pod()) instanceof PodState pod && pod.uid().equals(charge.uid())
        ? Optional.of(pod)
        : Optional.empty();
  }

  private Optional<NodeState> node(Charge charge) {
    return seen.get(new NodeName(charge.node())) instanceof NodeState node
        ? Optional.of(node)
        : Optional.empty();
  }

  /** Empty if the pool has a holder that was not read. */
  public Optional<Verdict> verdict() {
    Optional<Pool> pool = ledger.pool(claim.node());
    if (node(claim).filter(node -> !node.isShared()).isPresent()) {
      return Optional.of(new Verdict.Unchecked());
    }
    if (claim.isBinding() && owner(claim).filter(pod -> pod.awaitsBinding(claim.uid())).isEmpty()) {
      // The API server will reject it.
      return Optional.of(new Verdict.Unchecked());
    }
    if (claim.isResize()
        && claim.hasNode()
        && !pool.map(Pool::capacity).orElse(Amounts.NONE).covers(claim.amounts())) {
      // The kubelet reports that this size is infeasible, and the pod keeps its old one.
      return Optional.of(new Verdict.Unchecked());
    }
    if (pool.isPresent() && pool.get().allocations() != charges.size()) {
      return Optional.empty();
    }
    return Optional.of(admission.objection().map(this::onFullNode).orElseGet(this::onFreeNode));
  }

  private Verdict onFreeNode() {
    return unlessPromised(admission.transaction(!nominees().isEmpty(), false));
  }

  private Verdict onFullNode(String lack) {
    if (fitsWithout(this::stalled)) {
      return unlessPromised(admission.transaction(true, true));
    }
    if (fitsWithout(
        resource ->
            sum(rivals().map(Rival::charge).map(Charge::amounts), resource)
                - sum(rivals().map(Rival::firm), resource))) {
      return waitForRivals(lack);
    }
    if (claim.isCreation() && fitsWithout(amountsOf(standing::evicts))) {
      // A scheduler would preempt for such a pod. Without one, the kubelet does.
      return new Verdict.Charged(admission.transaction(true, true));
    }
    if (claim.isResize() && ledger.pool(claim.node()).filter(p -> !p.isClosed()).isPresent()) {
      // The kubelet defers it. It would grant it, though, if a promised pod has not arrived.
      return rivals().anyMatch(Rival::isOpen)
          ? waitForRivals(lack)
          : unlessNominated(admission.transaction(true, true));
    }
    return new Verdict.Blocked(lack, Duration.ZERO, waiters.giveUp(claim));
  }

  private Verdict waitForRivals(String lack) {
    boolean joins = !claim.isCreation() && rivals().anyMatch(each -> each.owner().isEmpty());
    return new Verdict.Blocked(
        lack + "; requests that are under way hold capacity, so try again",
        PATIENCE_MAX,
        joins ? Optional.of(waiters.join(claim)) : Optional.empty());
  }

  /** What is charged for deferred resizes that the kubelet still cannot grant. */
  private long stalled(String resource) {
    List<Rival> stalled = rivals().filter(this::isStalled).toList();
    return sum(stalled.stream().map(each -> each.charge().amounts()), resource)
        - sum(stalled.stream().map(Rival::firm), resource);
  }

  private boolean isStalled(Rival rival) {
    if (!rival.is(each -> each.isDeferred() && !each.isTerminating()) || rival.isOpen()) {
      return false;
    }
    Amounts capacity = ledger.pool(claim.node()).map(Pool::capacity).orElse(Amounts.NONE);
    List<Amounts> others =
        rivals()
            .filter(each -> !each.equals(rival) && each.is(_ -> true))
            .map(Rival::firm)
            .toList();
    return Resources.standard(rival.charge().amounts()).toMap().entrySet().stream()
        .anyMatch(each ->
            each.getValue() > capacity.get(each.getKey()) - sum(others.stream(), each.getKey()));
  }

  private Verdict unlessPromised(Transaction transaction) {
    List<Amounts> needs = waiters.precede(claim) ? waiters.needs() : List.of();
    return admission
        .objection(resource -> stalled(resource) - sum(needs.stream(), resource))
        .filter(_ -> !needs.isEmpty())
        .map(this::waitForRivals)
        .orElseGet(() -> unlessNominated(transaction));
  }

  /** The victims of a new nominee may not be terminating yet, so a refusal waits for that. */
  private Verdict unlessNominated(Transaction transaction) {
    List<PodState> nominees = nominees();
    ToLongFunction<String> leaving = amountsOf(Standing::isTerminating);
    ToLongFunction<String> unused =
        resource -> {
          long kept = sum(nominees.stream().map(PodState::request), resource);
          return kept == 0
              ? Long.MAX_VALUE
              : leaving.applyAsLong(resource) + stalled(resource) - kept;
        };
    return admission
        .objection(unused)
        .filter(_ -> !nominees.isEmpty())
        .map(lack -> "%s; it is nominated for %s".formatted(lack, nominees.getFirst().subject()))
        .<Verdict>map(reason -> new Verdict.Blocked(reason, PATIENCE))
        .orElse(new Verdict.Charged(transaction));
  }

  /** A nominee that has a charge is being bound, and needs no more than that. */
  private List<PodState> nominees() {
    return seen.values().stream()
        .flatMap(each -> each instanceof PodState pod ? Stream.of(pod) : Stream.empty())
        .filter(pod -> pod.keeps(claim, standing))
        .filter(pod -> chargesOf(pod.subject()).findAny().isEmpty())
        .toList();
  }

  private Stream<Rival> rivals() {
    return charges.stream()
        .filter(charge -> !charge.uid().equals(claim.uid()))
        .map(charge -> new Rival(charge, owner(charge)));
  }

  private boolean fitsWithout(ToLongFunction<String> amounts) {
    return admission.objection(amounts).isEmpty();
  }

  private ToLongFunction<String> amountsOf(Predicate<Standing> kind) {
    return resource ->
        sum(rivals().filter(each -> each.is(kind)).map(each -> each.charge().amounts()), resource);
  }

  private static long sum(Stream<Amounts> all, String resource) {
    return all.mapToLong(each -> each.get(resource)).reduce(0, LongMath::saturatedAdd);
  }
}
