package dev.ordinal.server.commit;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.ReplyBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Batches the renewals of all clients into log commands. While one command is undecided, the next
 * one collects requests, so batches grow with the load. The services bound the requests of each
 * client.
 *
 * <p>A decided renewal that waits behind a long slot is answered without being applied, if {@link
 * LeaseHazards} know its outcome. So the store's own work costs no client its lease. Thread-safe.
 */
final class Renewals {
  private static final Duration EARLY_AFTER = Duration.ofMillis(150);

  /** A request with more leases and sessions is large. */
  private static final int SMALL_MAX = 64;

  /** Large requests wait while this many leases and sessions are unanswered. */
  private static final int UNANSWERED_MAX = 8 * Limits.KEPT_ALIVE_MAX;

  private final BiConsumer<Command.KeepAlive, ProposalCallback> propose;
  private final LeaseHazards hazards;
  private final ScheduledExecutorService thread;
  private final Queue<Request> small = new ArrayDeque<>();
  private final Queue<Request> large = new ArrayDeque<>();
  private final Set<Batch> decided = new LinkedHashSet<>();
  private int undecided;
  private int unanswered;
  private boolean isLookPlanned;

  private record Request(
      Command.KeepAlive renewal,
      Consumer<Outcome> onOutcome,
      Consumer<RequestAnswer> onNoOutcome,
      AtomicBoolean isAnswered) {
    int count() {
      return renewal.leases().size() + renewal.sessions().size();
    }
  }

  /** {@code thread} may read the disk. */
  Renewals(
      BiConsumer<Command.KeepAlive, ProposalCallback> propose,
      LeaseHazards hazards,
      ScheduledExecutorService thread) {
    this.propose = propose;
    this.hazards = hazards;
    this.thread = thread;
  }

  /** One of the callbacks runs once, and must not block. */
  void renew(
      Command.KeepAlive renewal, Consumer<Outcome> onOutcome, Consumer<RequestAnswer> onNoOutcome) {
    Request request = new Request(renewal, onOutcome, onNoOutcome, new AtomicBoolean());
    synchronized (this) {
      (request.count() <= SMALL_MAX ? small : large).add(request);
    }
    proposeWaiting(false);
  }

  /** Proposes the waiting renewals, so that a tick which follows cannot end their leases. */
  void flush() {
    proposeWaiting(true);
  }

  private void proposeWaiting(boolean atOnce) {
    List<Batch> batches = new ArrayList<>();
    synchronized (this) {
      while (atOnce || undecided == 0) {
        Request next = small.isEmpty() && unanswered < UNANSWERED_MAX ? large.poll() : small.poll();
        if (next == null) {
          break;
        }
        if (batches.isEmpty() || batches.getLast().count + next.count() > Limits.KEPT_ALIVE_MAX) {
          batches.add(new Batch());
        }
        batches.getLast().add(next);
        unanswered += next.count();
      }
      undecided += batches.size();
    }
    batches.forEach(batch -> propose.accept(batch.command(), batch));
  }

  private synchronized void planLook() {
    if (!isLookPlanned && !decided.isEmpty()) {
      isLookPlanned = true;
      var _ = thread.schedule(this::answerEarly, EARLY_AFTER.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void answerEarly() {
    long before = System.nanoTime() - EARLY_AFTER.toNanos();
    List<Batch> late;
    synchronized (this) {
      isLookPlanned = false;
      late = decided.stream().filter(batch -> before - batch.decidedNanos >= 0).toList();
    }
    try {
      LeaseHazards.Forecast forecast = late.isEmpty() ? null : hazards.forecast();
      if (forecast != null) {
        late.forEach(batch -> batch.answerEarly(forecast));
        proposeWaiting(false);
      }
    } catch (StorageFailure e) {
      return; // The apply thread hits the same failure, and stops the process.
    }
    planLook();
  }

  /** Returns whether the caller is the first, and so must answer. */
  private boolean claim(Request request) {
    if (request.isAnswered.getAndSet(true)) {
      return false;
    }
    synchronized (this) {
      unanswered -= request.count();
    }
    return true;
  }

  /** The requests of one command. */
  private final class Batch implements ProposalCallback {
    private final List<Request> requests = new ArrayList<>();
    private int count;
    private long decidedNanos;

    void add(Request request) {
      requests.add(request);
      count += request.count();
    }

    Command.KeepAlive command() {
      List<Long> leases = new ArrayList<>();
      List<Long> sessions = new ArrayList<>();
      for (Request request : requests) {
        leases.addAll(request.renewal.leases());
        sessions.addAll(request.renewal.sessions());
      }
      return new Command.KeepAlive(leases, sessions);
    }

    void answerEarly(LeaseHazards.Forecast forecast) {
      for (Request request : requests) {
        Outcome known = request.isAnswered.get() ? null : forecast.outcomeOf(request.renewal);
        if (known != null && claim(request)) {
          request.onOutcome.accept(known);
        }
      }
      if (requests.stream().allMatch(request -> request.isAnswered.get())) {
        forget();
      }
    }

    private void forget() {
      synchronized (Renewals.this) {
        decided.remove(this);
      }
    }

    @Override
    public void onDecided() {
      synchronized (Renewals.this) {
        undecided--;
        decidedNanos = System.nanoTime();
        decided.add(this);
      }
      planLook();
      proposeWaiting(false);
    }

    /** Tells each client which of its leases and sessions have ended. */
    @Override
    public ReplyBatch onApplied(List<Outcome> outcomes) {
      forget();
      if (!(outcomes.getFirst()
          instanceof Outcome.KeptAlive(List<Long> leases, List<Long> sessions))) {
        throw new IllegalStateException("not the outcome of a keep-alive: " + outcomes);
      }
      Set<Long> endedLeases = new HashSet<>(leases);
      Set<Long> endedSessions = new HashSet<>(sessions);
      for (Request request : requests) {
        if (claim(request)) {
          request.onOutcome.accept(
              new Outcome.KeptAlive(
                  among(request.renewal.leases(), endedLeases),
                  among(request.renewal.sessions(), endedSessions)));
        }
      }
      proposeWaiting(false);
      return ReplyBatch.NONE;
    }

    @Override
    public void onConsensusFailure(RequestAnswer verdict) {
      synchronized (Renewals.this) {
        undecided--;
      }
      for (Request request : requests) {
        if (claim(request)) {
          request.onNoOutcome.accept(verdict);
        }
      }
      proposeWaiting(false);
    }
  }

  private static List<Long> among(List<Long> asked, Set<Long> ended) {
    return asked.stream().filter(ended::contains).toList();
  }
}
