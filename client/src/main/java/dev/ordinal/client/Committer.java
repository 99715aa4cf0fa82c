package dev.ordinal.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Takes transactions from all threads and stays with each until its outcome is known or its time is
 * over. All but {@link #submit} belongs to the loop.
 */
final class Committer implements CommitPath.Events {
  /*
   * A transaction waits until the session has room for it, gets its sequence, and travels in the
   * next frame. Whatever happens to that copy short of an answer (a broken stream, a lost leader),
   * the same sequence is sent again, to whoever leads then: the store answers a second copy with
   * the outcome of the first. That is the only reason why repeating is safe; a transaction without
   * a session is therefore sent again only if nothing of it entered the log.
   *
   * Frames fill themselves: submissions are taken over by a task on the loop, and while the loop
   * reads replies or writes a frame, further ones gather. There is no timer that waits for more.
   */

  /** A frame is closed when the next transaction would make it larger than this. */
  static final int FRAME_BYTES_MAX = 1 << 20;

  /** What became of a transaction that came after the end. */
  static final Outcome CLOSED = new Outcome.NotAccepted("the client is closed");

  private static final Duration SWEEP = Duration.ofMillis(20);

  private final ClientLoop loop;
  private final Replicas replicas;
  private final ClientSettings settings;
  private final Sessions sessions;
  private final Queue<PendingCommit> incoming = new ConcurrentLinkedQueue<>();
  private final AtomicInteger outstanding = new AtomicInteger();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicBoolean wakeScheduled = new AtomicBoolean();
  private final Deque<PendingCommit> waiting = new ArrayDeque<>();
  private final TreeMap<Long, PendingCommit> repeats = new TreeMap<>();

  /** All without an outcome, oldest first; changes on the loop alone, and is read elsewhere too. */
  private final Queue<PendingCommit> byDeadline = new ConcurrentLinkedQueue<>();

  private final Backoff backoff = new Backoff();
  private final Allowance allowance = new Allowance();
  private final Counts counts = new Counts();
  private final Refusing refusing = new Refusing();
  private final CompletableFuture<Void> idle = new CompletableFuture<>();
  private @Nullable CommitPath path;
  private long lastTag;
  private @Nullable PendingCommit lastEntered;
  private boolean paused;
  private boolean sweeping;

  private volatile boolean closing;
  private volatile boolean ended;

  Committer(ClientLoop loop, Replicas replicas, Calls calls, ClientSettings settings) {
    this.loop = loop;
    this.replicas = replicas;
    this.settings = settings;
    this.sessions = new Sessions(calls, settings.name());
  }

  /**
   * Takes a transaction, from any thread. The future completes on the loop, never with an error.
   */
  CompletableFuture<Outcome> submit(Transaction transaction) {
    return submit(transaction, false).future();
  }

  /**
   * As {@link #submit(Transaction)}.
   *
   * @param rowsWanted whether a refusal shall bring {@link PendingCommit#present}
   */
  PendingCommit submit(Transaction transaction, boolean rowsWanted) {
    long deadlineNanos = System.nanoTime() + settings.commitTimeout().toNanos();
    PendingCommit commit =
        new PendingCommit(
            transaction, rowsWanted, calls.incrementAndGet(), deadlineNanos, loop.promise());
    int max = settings.bounds().outstandingMax();
    if (closing) {
      commit.end(CLOSED);
    } else if (outstanding.incrementAndGet() > max) {
      outstanding.decrementAndGet();
      commit.end(
          new Outcome.NotAccepted(max + " transactions of this client have no outcome so far"));
    } else {
      incoming.add(commit);
      wake();
      if (ended) {
        refuseIncoming();
      }
    }
    return commit;
  }

  /** What came too late for the loop. */
  private void refuseIncoming() {
    for (PendingCommit late = incoming.poll(); late != null; late = incoming.poll()) {
      late.end(CLOSED);
    }
  }

  /** Lets the loop look for work, after what it is doing now. */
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
      waiting.add(commit);
      byDeadline.add(commit);
    }
    if (!sweeping && !byDeadline.isEmpty()) {
      sweeping = true;
      loop.after(SWEEP, this::sweep);
    }
    send();
    if (closing && outstanding.get() == 0) {
      idle.complete(null);
    }
  }

  /** What cannot be sent waits, and its deadline decides. */
  private void send() {
    try {
      sendAll();
    } catch (RuntimeException e) {
      waiting.forEach(commit -> commit.reason(e.toString()));
      pause(0);
    }
  }

  private void sendAll() {
    // A copy that is sent after its deadline would turn "not accepted" into "unknown".
    expire();
    while (!paused && next() != null) {
      CommitPath to = path();
      int room = Math.min(to.room(), allowance.left(to.underWay()));
      List<PendingCommit> batch = paused ? List.of() : gather(room);
      if (batch.isEmpty()) {
        return;
      }
      counts.sent(batch, settings.wire().unary() ? batch.size() : 1);
      to.send(batch);
    }
  }

  /** The path to the leader, as far as it is known; a path to another replica ends here. */
  private CommitPath path() {
    String leader = replicas.leader();
    CommitPath present = path;
    if (present != null && present.address().equals(leader)) {
      return present;
    }
    if (present != null) {
      path = null;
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
        ? new UnaryPath(address, replicas, loop, this)
        : new StreamPath(address, replicas.channelAfterFailure(address), loop, this);
  }

  private List<PendingCommit> gather(int room) {
    List<PendingCommit> batch = new ArrayList<>(Math.min(room, 64));
    int bytes = 0;
    while (batch.size() < room) {
      PendingCommit commit = next();
      if (commit == null) {
        break;
      }
      bytes += EncodedFrame.bytesMax(commit);
      if (bytes > FRAME_BYTES_MAX && !batch.isEmpty()) {
        break;
      }
      take(commit);
      batch.add(commit);
    }
    return batch;
  }

  /** The next to be sent, with its place in a session; null if none can be sent now. */
  private @Nullable PendingCommit next() {
    while (true) {
      PendingCommit commit = first();
      if (commit == null || commit.hasPlace()) {
        return commit;
      }
      Session session = sessions.current();
      if (session == null) {
        sessions.open(this::wake, this::onNoSession);
        return null;
      }
      if (!session.hasRoom()) {
        return null;
      }
      if (commit.mayEnter(session, lastEntered)) {
        commit.enter(session);
        lastEntered = commit;
        return commit;
      }
      commit.reason("the transaction before it is not right before it in their session");
      finish(commit, notAccepted(commit));
    }
  }

  private @Nullable PendingCommit first() {
    while (!waiting.isEmpty() && waiting.element().isDone()) {
      waiting.remove();
    }
    return repeats.isEmpty() ? waiting.peek() : repeats.firstEntry().getValue();
  }

  private void take(PendingCommit commit) {
    if (repeats.isEmpty() || repeats.remove(commit.tag()) == null) {
      waiting.remove();
    }
  }

  private void onNoSession(OrdinalException cause) {
    waiting.forEach(commit -> commit.reason(String.valueOf(cause.getMessage())));
    if (cause.kind() == OrdinalException.Kind.INVALID
        || cause.kind() == OrdinalException.Kind.REFUSED) {
      List.copyOf(waiting).forEach(commit -> finish(commit, notAccepted(commit)));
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
    refusing.answered(answer instanceof CommitAnswer.Overloaded, System.nanoTime());
    if (answer instanceof CommitAnswer.NotLeader elsewhere) {
      commit.answered(false);
      boolean isKnown = follow(from, elsewhere.leader());
      pause(isKnown ? 0 : elsewhere.retryAfterMillis());
      repeat(commit, elsewhere.reason());
    } else if (answer instanceof CommitAnswer.Overloaded overloaded) {
      commit.answered(false);
      if (!paused) {
        allowance.refused(from.underWay());
      }
      pause(overloaded.retryAfterMillis());
      repeat(commit, overloaded.reason());
    } else if (answer instanceof CommitAnswer.Undetermined) {
      commit.answered(true);
      pause(0);
      repeat(commit, "its leader was lost before it was decided");
    } else if (answer instanceof CommitAnswer.Lost lost) {
      commit.answered(true);
      replicas.leaderFailed(from.address());
      pause(0);
      repeat(commit, lost.reason());
    } else if (answer instanceof CommitAnswer.SessionLost lost) {
      commit.answered(false);
      startAgain(commit, lost.reason());
    }
  }

  @Override
  public void onOutcome(PendingCommit commit, Outcome outcome) {
    refusing.forget();
    commit.answered(false);
    backoff.reset();
    allowance.taken();
    replicas.answered();
    String unjudged = OutcomeCodec.whyNotJudged(outcome);
    if (unjudged != null && commit.mayHaveHappened()) {
      commit.reason(unjudged);
      finish(commit, unknown(commit));
    } else {
      finish(commit, outcome);
    }
  }

  /** Turns to the leader that was named; false if none was, then to the next replica. */
  private boolean follow(CommitPath from, @Nullable String leader) {
    if (leader == null || leader.equals(from.address())) {
      replicas.leaderFailed(from.address());
      return false;
    }
    replicas.hinted(from.address(), leader);
    return true;
  }

  /** Sends it once more, unless that could make it happen twice. */
  private void repeat(PendingCommit commit, String reason) {
    commit.reason(reason);
    if (commit.isDone()) {
      return;
    }
    if (!commit.usesSession() && commit.mayHaveHappened()) {
      finish(commit, unknown(commit));
    } else {
      repeats.put(commit.tag(), commit);
    }
  }

  /** Its session is of no use any more; in another it may start again if it never began. */
  private void startAgain(PendingCommit commit, String reason) {
    commit.reason(reason);
    Session session = commit.session();
    if (session != null) {
      session.retire();
    }
    if (commit.isDone()) {
      return;
    }
    if (commit.mayHaveHappened()) {
      finish(commit, unknown(commit));
    } else {
      commit.leaveSession();
      repeats.put(commit.tag(), commit);
      pause(0);
    }
  }

  @Override
  public void onAnswersEnd() {
    wake();
  }

  @Override
  public void onRoom() {
    send();
  }

  @Override
  public void onEnd(CommitPath ended) {
    if (ended.equals(path)) {
      path = null;
      replicas.leaderFailed(ended.address());
      pause(0);
    }
  }

  /** Sends nothing for a moment that grows with every failure in a row. */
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

  /** Goes on whatever was thrown: the deadlines hang on it. */
  private void sweep() {
    long now = System.nanoTime();
    try {
      expire();
      if (byDeadline.isEmpty()) {
        refusing.forget();
      }
      leaveIfStalled(now);
    } finally {
      sweeping = !byDeadline.isEmpty();
      if (sweeping) {
        loop.after(SWEEP, this::sweep);
      }
      wake();
    }
  }

  private void expire() {
    while (!byDeadline.isEmpty() && byDeadline.element().isOver()) {
      finishAsItStands(byDeadline.remove());
    }
  }

  /** No more is heard of it. */
  private void finishAsItStands(PendingCommit commit) {
    finish(commit, commit.mayHaveHappened() ? unknown(commit) : notAccepted(commit));
  }

  /**
   * A replica whose doors are open while nothing moves behind them refuses everything once its
   * queue is full. The next one knows who leads, be it the same.
   */
  private void leaveIfStalled(long nowNanos) {
    CommitPath present = path;
    if (present == null) {
      return;
    }
    Duration turn = replicas.commitPatience();
    Duration patience = present.underWay() == 0 ? replicas.unconnected(turn) : turn;
    if (refusing.lasts(turn, nowNanos) || present.isStalled(patience, nowNanos)) {
      refusing.forget();
      present.abandon("no answer in time");
    }
  }

  private Outcome unknown(PendingCommit commit) {
    Session session = commit.session();
    return new Outcome.Unknown(
        session == null ? 0 : session.id(), commit.sequence(), reason(commit));
  }

  private Outcome notAccepted(PendingCommit commit) {
    return new Outcome.NotAccepted(reason(commit));
  }

  private String reason(PendingCommit commit) {
    String own = commit.reason();
    return own == null ? replicas.problem() : own;
  }

  private void finish(PendingCommit commit, Outcome outcome) {
    if (commit.isDone()) {
      return;
    }
    if (!repeats.isEmpty()) {
      repeats.remove(commit.tag());
    }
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

  ClientFigures figures() {
    return counts.figures();
  }

  /** Takes nothing new; ends once every outcome is known or unknown for good. */
  CompletableFuture<Void> close() {
    closing = true;
    wake();
    return idle.thenCompose(nothing -> sessions.close());
  }

  /** Sends nothing any more: whatever has no outcome gets the one that is true now. */
  void end() {
    ended = true;
    refuseIncoming();
    for (PendingCommit commit = byDeadline.poll(); commit != null; commit = byDeadline.poll()) {
      commit.reason("the client was closed");
      finishAsItStands(commit);
    }
  }

  /** {@link #end} for any thread, where the loop's own does not come to it. */
  void endWithoutLoop() {
    ended = true;
    refuseIncoming();
    for (PendingCommit commit : byDeadline) {
      commit
          .future()
          .complete(new Outcome.Unknown(0, 0, "the client was closed while a callback kept it"));
    }
  }
}
