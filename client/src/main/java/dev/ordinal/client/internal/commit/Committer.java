package dev.ordinal.client.internal.commit;

import dev.ordinal.client.ClientFigures;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Outcome.NotAccepted.Cause;
import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.call.CommitAnswer;
import dev.ordinal.client.internal.call.Detours;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RetryPolicy;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.wire.EncodedTransaction;
import dev.ordinal.common.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Accepts transactions from any thread, and sends and retries each until it has an outcome or times
 * out. Except for {@link #submit}, it is confined to the event loop.
 */
public final class Committer implements CommitPath.Events {
  /*
   * A transaction waits for a place in the session's window, gets a sequence number, and is sent in
   * the next frame. RetryPolicy decides what happens if it gets no outcome.
   *
   * Batching needs no timer. A task on the event loop collects the submissions, and more accumulate
   * while the loop reads replies or writes a frame.
   */

  /** A frame is closed when the next transaction would make it larger than this. */
  public static final int FRAME_BYTES_MAX = 1 << 20;

  /** The outcome of a transaction that is submitted after close. */
  private static final Outcome CLOSED =
      new Outcome.NotAccepted(Cause.CLOSED, "the client is closed");

  // The shortest and the longest time between two checks of deadlines and stalls.
  private static final long SWEEP_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long SWEEP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

  private final ClientLoop loop;
  private final Replicas replicas;
  private final ClientSettings settings;
  private final Sessions sessions;
  private final OwnOutcomes own;
  private final Queue<PendingCommit> incoming = new ConcurrentLinkedQueue<>();
  private final AtomicInteger outstanding = new AtomicInteger();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicBoolean wakeScheduled = new AtomicBoolean();
  private final SendQueue queue = new SendQueue();
  private final SendMargin margin;

  /** All pending transactions, oldest first. Only the loop changes it; others read it. */
  private final Queue<PendingCommit> byDeadline = new ConcurrentLinkedQueue<>();

  private final Backoff backoff;
  private final AdaptiveTimeout patience;
  private final CongestionWindow window = new CongestionWindow();
  private final Counts counts = new Counts();
  private final OverloadTimer overload = new OverloadTimer();
  private final CompletableFuture<Void> idle = new CompletableFuture<>();
  private @Nullable CommitPath path;
  private long lastTag;
  private @Nullable PendingCommit lastEntered;
  private boolean paused;
  private boolean sweeping;

  private volatile boolean closing;
  private volatile boolean ended;

  public Committer(ClientLoop loop, Replicas replicas, Calls calls, ClientSettings settings) {
    this.loop = loop;
    this.backoff = RetryPolicy.backoff(loop.host());
    this.replicas = replicas;
    this.settings = settings;
    this.margin = new SendMargin(settings.commitTimeout());
    this.own = new OwnOutcomes(replicas);
    this.patience = replicas.adaptive(replicas::commitAttemptTimeout);
    this.sessions = new Sessions(calls, replicas.store(), settings.name());
  }

  /**
   * Submits a transaction, from any thread. Its future completes on the loop, and never fails.
   *
   * @param rowsWanted whether a refusal should include {@link PendingCommit#present}
   */
  public PendingCommit submit(EncodedTransaction transaction, boolean rowsWanted) {
    long deadlineNanos = loop.nanoTime() + settings.commitTimeout().toNanos();
    PendingCommit commit =
        new PendingCommit(
            transaction, rowsWanted, calls.incrementAndGet(), deadlineNanos, loop.promise());
    int max = settings.bounds().outstandingMax();
    if (closing) {
      commit.end(CLOSED);
    } else if (outstanding.incrementAndGet() > max) {
      outstanding.decrementAndGet();
      commit.end(
          new Outcome.NotAccepted(
              Cause.TOO_MANY_PENDING, max + " transactions of this client are already pending"));
    } else {
      incoming.add(commit);
      wake();
      if (ended) {
        refuseIncoming();
      }
    }
    return commit;
  }

  /** Refuses the transactions that were submitted after the loop's last run. */
  private void refuseIncoming() {
    for (PendingCommit late = incoming.poll(); late != null; late = incoming.poll()) {
      late.end(CLOSED);
    }
  }

  /** Schedules {@link #work} on the loop, unless it is scheduled already. */
  private void wake() {
    if (wakeScheduled.compareAndSet(false, true)) {
      loop.later(this::work);
    }
  }

  private void work() {
    if (ended) {
      refuseIncoming();
      return;
    }
    wakeScheduled.set(false);
    for (PendingCommit commit = incoming.poll(); commit != null; commit = incoming.poll()) {
      commit.submittedAs(++lastTag);
      queue.add(commit);
      byDeadline.add(commit);
    }
    if (!sweeping && !byDeadline.isEmpty()) {
      sweeping = true;
      loop.after(untilSweep(), this::sweep);
    }
    send();
    if (closing && outstanding.get() == 0) {
      idle.complete(null);
    }
  }

  /** A transaction that cannot be sent now waits, at most until its deadline. */
  private void send() {
    try {
      sendAll();
    } catch (RuntimeException e) {
      queue.unsent().forEach(commit -> commit.reason(e.toString()));
      pause(0);
    }
  }

  private void sendAll() {
    // A copy that is sent after its deadline would turn "not accepted" into "unknown".
    expire();
    long now = loop.nanoTime();
    while (!paused && next(now) != null) {
      CommitPath to = path();
      int capacity = Math.min(to.capacity(), window.left(to.inFlight()));
      List<PendingCommit> batch = paused ? List.of() : gather(capacity, now);
      if (batch.isEmpty()) {
        return;
      }
      counts.sent(batch, settings.wire().unary() ? batch.size() : 1);
      to.send(batch);
    }
  }

  /** The path to the presumed leader. A path to another replica is closed. */
  private CommitPath path() {
    String leader = replicas.leader();
    CommitPath present = path;
    if (present != null && present.address().equals(leader)) {
      return present;
    }
    if (present != null) {
      path = null;
      margin.forget();
      present.abandon("another replica leads");
    }
    CommitPath opened = open(leader);
    path = opened;
    counts.connected();
    opened.start();
    return opened;
  }

  private CommitPath open(String address) {
    return settings.wire().unary()
        ? new UnaryPath(address, replicas, loop, this, patience)
        : new StreamPath(address, replicas, loop, this, patience);
  }

  private List<PendingCommit> gather(int capacity, long nowNanos) {
    List<PendingCommit> batch = new ArrayList<>(Math.min(capacity, 64));
    int bytes = 0;
    while (batch.size() < capacity) {
      PendingCommit commit = next(nowNanos);
      if (commit == null) {
        break;
      }
      bytes += CommitMessages.bytesMax(commit);
      if (bytes > FRAME_BYTES_MAX && !batch.isEmpty()) {
        break;
      }
      queue.take(commit);
      batch.add(commit);
    }
    return batch;
  }

  /** The next transaction to send, with its sequence assigned; null if none can be sent now. */
  private @Nullable PendingCommit next(long nowNanos) {
    while (true) {
      PendingCommit commit = queue.first();
      if (commit != null && sessions.isOfFormerStore(commit.session())) {
        queue.take(commit);
        commit.reason("the store was replaced");
        retry(commit, RetryPolicy.withoutSession(commit.mayHaveHappened()));
        continue;
      }
      if (commit != null && margin.isTooLate(commit, nowNanos)) {
        commit.reasonIfNone("the store is overloaded, and would not have answered in time");
        finishAsItStands(commit);
        continue;
      }
      if (commit == null || commit.hasPlace()) {
        return commit;
      }
      Session session = sessions.current();
      if (session == null) {
        sessions.open(this::wake, this::onNoSession);
        return null;
      }
      if (!session.hasCapacity()) {
        return null;
      }
      if (commit.mayEnter(session, lastEntered)) {
        commit.enter(session);
        lastEntered = commit;
        return commit;
      }
      commit.reason("its predecessor does not directly precede it in the session");
      finish(commit, own.notAccepted(Cause.CHAIN_BROKEN, commit));
    }
  }

  private void onNoSession(OrdinalException cause) {
    queue.unsent().forEach(commit -> commit.reason(String.valueOf(cause.getMessage())));
    if (Sessions.isFinal(cause)) {
      Cause why = Detours.caused(cause) ? Cause.UNAVAILABLE : Cause.NO_SESSION;
      queue.unsent().forEach(commit -> finish(commit, own.notAccepted(why, commit)));
    }
    pause(0);
    wake();
  }

  @Override
  public void onAnswer(CommitPath from, PendingCommit commit, CommitAnswer answer) {
    if (answer instanceof CommitAnswer.Final known) {
      onOutcome(commit, known.outcome());
      return;
    }
    overload.answered(answer instanceof CommitAnswer.Overloaded, loop.nanoTime());
    if (answer instanceof CommitAnswer.Overloaded && !paused) {
      window.refused(from.inFlight());
      margin.answered(commit, loop.nanoTime());
    }
    Session session = commit.session();
    if (answer instanceof CommitAnswer.SessionLost && session != null) {
      session.retire();
    }
    commit.answered(RetryPolicy.mayBeInLog(answer));
    RetryPolicy.Decision decision =
        RetryPolicy.decide(answer, from.address(), commit.usesSession(), commit.mayHaveHappened());
    if (decision.leader() != null) {
      replicas.hinted(from.address(), decision.leader());
    } else if (decision.failOver()) {
      replicas.leaderFailed(from.address());
    }
    // A lost session is no reason to delay other commits, unless this one is sent again.
    boolean resent = !commit.isDone() && decision.action() != RetryPolicy.Action.GIVE_UP;
    if (resent || !(answer instanceof CommitAnswer.SessionLost)) {
      pause(decision.pauseMillisMin());
    }
    commit.reason(decision.reason());
    if (!commit.isDone()) {
      retry(commit, decision.action());
    }
  }

  private void retry(PendingCommit commit, RetryPolicy.Action action) {
    switch (action) {
      case RESEND -> queue.repeat(commit);
      case RESEND_IN_NEW_SESSION -> {
        commit.leaveSession();
        queue.repeat(commit);
      }
      case GIVE_UP -> finish(commit, own.unknown(commit));
    }
  }

  @Override
  public void onHistory(long history) {
    replicas.lastOutcome().history(history);
  }

  @Override
  public void onOutcome(PendingCommit commit, Outcome outcome) {
    overload.forget();
    margin.answered(commit, loop.nanoTime());
    commit.answered(false);
    backoff.reset();
    window.taken();
    replicas.answered();
    String notLogged = OutcomeCodec.whyNotLogged(outcome);
    if (notLogged != null && commit.mayHaveHappened()) {
      commit.reason(notLogged);
      finish(commit, own.unknown(commit));
    } else {
      finish(commit, outcome);
    }
  }

  @Override
  public void onAnswersEnd() {
    wake();
  }

  @Override
  public void onCapacity() {
    send();
  }

  @Override
  public void onEnd(CommitPath ended) {
    if (ended.equals(path)) {
      path = null;
      margin.forget();
      replicas.leaderFailed(ended.address());
      pause(0);
    }
  }

  /** Stops sending for the next backoff delay, and at least for {@code millisMin}. */
  private void pause(long millisMin) {
    if (!paused) {
      paused = true;
      Duration pause = backoff.next();
      Duration wish = Duration.ofMillis(Math.min(millisMin, settings.commitTimeout().toMillis()));
      loop.after(
          pause.compareTo(wish) < 0 ? wish : pause,
          () -> {
            paused = false;
            send();
          });
    }
  }

  /** Checks deadlines. It reschedules itself even after an exception, or none would expire. */
  private void sweep() {
    long now = loop.nanoTime();
    try {
      expire();
      if (byDeadline.isEmpty()) {
        overload.forget();
      }
      leaveIfStalled(now);
    } finally {
      sweeping = !byDeadline.isEmpty();
      if (sweeping) {
        loop.after(untilSweep(), this::sweep);
      }
      wake();
    }
  }

  /**
   * Each sweep wakes the event loop. Nothing times out before the oldest transaction has waited for
   * the shortest timeout, so sweeps are rare until then.
   */
  private Duration untilSweep() {
    long waitedNanos =
        settings.commitTimeout().toNanos() - byDeadline.element().nanosLeft(loop.nanoTime());
    long leftNanos = replicas.unconnected(replicas.commitAttemptTimeout()).toNanos() - waitedNanos;
    return Duration.ofNanos(Math.max(SWEEP_NANOS_MIN, Math.min(leftNanos, SWEEP_NANOS_MAX)));
  }

  private void expire() {
    while (!byDeadline.isEmpty() && byDeadline.element().isOver(loop.nanoTime())) {
      finishAsItStands(byDeadline.remove());
    }
  }

  /** Ends a transaction without an answer: unknown if it may have taken effect. */
  private void finishAsItStands(PendingCommit commit) {
    Cause cause = ended ? Cause.CLOSED : Cause.UNAVAILABLE;
    finish(commit, commit.mayHaveHappened() ? own.unknown(commit) : own.notAccepted(cause, commit));
  }

  /**
   * Leaves a replica that makes no progress. A hung leader still answers, but only with overload
   * refusals once its queue is full. The next replica redirects to the leader, which may be the
   * same one.
   */
  private void leaveIfStalled(long nowNanos) {
    CommitPath present = path;
    if (present == null) {
      return;
    }
    Duration perReplica = replicas.commitAttemptTimeout();
    Duration attemptTimeout =
        present.inFlight() == 0 ? replicas.unconnected(perReplica) : patience.at(nowNanos);
    boolean isStalled = present.isStalled(attemptTimeout, nowNanos);
    if (isStalled || overload.lasts(patience.at(nowNanos), nowNanos)) {
      patience.failed(isStalled ? attemptTimeout.toNanos() : 0);
      overload.forget();
      present.abandon("no answer in time");
    }
  }

  private void finish(PendingCommit commit, Outcome outcome) {
    if (commit.isDone()) {
      return;
    }
    queue.ended(commit);
    outstanding.decrementAndGet();
    Session session = commit.session();
    try {
      if (session != null && outcome instanceof Outcome.Unknown) {
        session.retire();
      } else if (session != null) {
        session.known(commit.sequence());
      }
    } finally {
      commit.end(outcome);
    }
  }

  public Sessions sessions() {
    return sessions;
  }

  public ClientFigures figures() {
    return counts.figures();
  }

  /** Refuses new transactions. The future completes when all pending ones have ended. */
  public CompletableFuture<Void> close() {
    closing = true;
    wake();
    return idle.thenCompose(nothing -> sessions.close());
  }

  /** Stops sending, and ends every pending transaction as unknown or not accepted. */
  public void end() {
    ended = true;
    refuseIncoming();
    for (PendingCommit commit = byDeadline.poll(); commit != null; commit = byDeadline.poll()) {
      commit.reason("the client was closed");
      finishAsItStands(commit);
    }
  }

  /** As {@link #end}, from any thread, for when a callback blocks the loop. */
  public void endWithoutLoop() {
    ended = true;
    refuseIncoming();
    for (PendingCommit commit : byDeadline) {
      commit
          .future()
          .complete(
              new Outcome.Unknown(
                  Optional.empty(), "the client was closed while a callback blocked it"));
    }
  }
}
