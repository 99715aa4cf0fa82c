package dev.ordinal.server.forward;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.peer.ForwardingPort;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.replica.Watermark;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes writes on any replica and gets them to the leader. It repeats a write that surely had no
 * effect, and answers once this replica has applied it. Thread-safe; it never blocks.
 */
public final class WriteRouter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WriteRouter.class);

  /** How often retries and time-outs are handled, while any write is pending. */
  private static final long SWEEP_MILLIS = 20;

  private final Local local;
  private final ScheduledExecutorService loop;
  private final WriteFigures figures = new WriteFigures();
  private final LeaderLinks links;

  private final Set<PendingWrite> pending = ConcurrentHashMap.newKeySet();

  /** The senders of the pending writes. */
  private final Multiset<Sender> senders = ConcurrentHashMultiset.create();

  /** The pending writes that the next sweep tries again. */
  private final Queue<PendingWrite> parked = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean sweepDue = new AtomicBoolean();
  private volatile boolean closed;

  /**
   * This replica.
   *
   * @param leader the node that it takes for the leader; 0 if it knows none
   * @param submit used while it leads
   */
  record Local(
      int node,
      IntSupplier leader,
      Watermark appliedSlots,
      LongPredicate knowsLease,
      BiConsumer<@Nullable AuthorizedCall, List<Write>> submit) {}

  WriteRouter(Local local, LeaderLinks.Network network) {
    this.local = local;
    this.loop = network.loop();
    this.links = new LeaderLinks(network, figures, this::onResult);
  }

  /**
   * Starts to route this replica's writes, and to serve those that other members forward. A
   * compaction mark needs the right to write {@code compacted}.
   */
  public static WriteRouter start(
      StoreReplica replica,
      CommitPipeline commits,
      Authorizer access,
      ForwardingPort port,
      KeyRange compacted) {
    LeaderWrites writes = new LeaderWrites(replica, commits, access, compacted);
    port.serve(replies -> new ForwardedCall(port, replica, writes, replies));
    return new WriteRouter(
        new Local(
            port.node(),
            () -> replica.consensus().leader(),
            replica.progress().slots(),
            lease -> replica.journal().leaseHeader(lease) != null,
            writes::submit),
        new LeaderLinks.Network(port::dial, port::hello, port.loop()));
  }

  public WriteFigures figures() {
    return figures;
  }

  /** See {@code StoreApi.write}. */
  public void write(
      @Nullable AuthorizedCall author, Command command, Waiter waiter, WriteCallback callback) {
    PendingWrite write = new PendingWrite(author, command, waiter, callback);
    write.countAs(senders.add(waiter.sender(), 1) + 1);
    if (!figures.reserve(write.command().length(), write.isLight())) {
      senders.remove(waiter.sender());
      callback
          .failed()
          .accept(Errors.overloaded("writes", figures.pending(), WriteFigures.PENDING_MAX));
      return;
    }
    pending.add(write);
    if (closed) {
      abandon(write);
      return;
    }
    sweepSoon();
    route(write);
  }

  private void route(PendingWrite write) {
    int leader = local.leader().getAsInt();
    if (leader == 0) {
      parked.add(write);
    } else if (leader != local.node()) {
      links.send(leader, write);
    } else if (write.begin()) {
      Write attempt =
          new Write(
              write.command(),
              write.isTransaction(),
              write.waiter(),
              result -> onResult(write, result));
      local.submit().accept(write.author(), List.of(attempt));
    }
  }

  private void onResult(PendingWrite write, WriteResult result) {
    switch (result) {
      case WriteResult.Decided(Outcome outcome, long slot) -> {
        if (outcome instanceof Outcome.RulesChanged || outcome instanceof Outcome.SlotFull) {
          retry(write, Errors.of(outcome, Origin.NONE, 0));
        } else {
          answerWhenApplied(write, outcome, slot);
        }
      }
      case WriteResult.Failed(RequestFailure failure) -> {
        if (failure.reason() == ErrorReason.NOT_LEADER
            || failure.reason() == ErrorReason.OVERLOADED
            || (failure.reason() == ErrorReason.UNDETERMINED && write.isRenewal())) {
          retry(write, failure);
        } else if (write.end()) {
          fail(write, failure);
        }
      }
    }
  }

  private void retry(PendingWrite write, RequestFailure why) {
    if (write.notAccepted(why)) {
      figures.add(WriteFigures.Event.RETRIED);
      parked.add(write);
    }
  }

  private void answerWhenApplied(PendingWrite write, Outcome outcome, long slot) {
    Runnable answer =
        () -> {
          if (write.end()) {
            finish(write, () -> write.callback().done().accept(outcome));
          }
        };
    Watermark applied = local.appliedSlots();
    if (applied.value() >= slot || renewsKnownLeases(write)) {
      answer.run();
    } else {
      applied.whenReached(slot, answer);
      write.onEnd(() -> applied.forget(slot, answer));
    }
  }

  /** A renewal changes nothing that a client can read, so it need not wait for a long slot. */
  private boolean renewsKnownLeases(PendingWrite write) {
    return write.isRenewal() && write.renewed().stream().allMatch(local.knowsLease()::test);
  }

  private void abandon(PendingWrite write) {
    RequestFailure failure = write.abandon();
    if (failure != null) {
      fail(write, failure);
    }
  }

  private void fail(PendingWrite write, RequestFailure failure) {
    if (failure.reason() == ErrorReason.UNDETERMINED) {
      figures.add(WriteFigures.Event.UNDETERMINED);
    }
    finish(write, () -> write.callback().failed().accept(failure));
  }

  /** A failure to answer one client must not affect the others, or stop the apply thread. */
  private void finish(PendingWrite write, Runnable answer) {
    pending.remove(write);
    senders.remove(write.waiter().sender());
    figures.release(write.command().length());
    try {
      answer.run();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("failed to send a reply");
    }
  }

  private void sweepSoon() {
    if (!sweepDue.get() && sweepDue.compareAndSet(false, true)) {
      var _ = loop.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void sweep() {
    sweepDue.set(false);
    if (!pending.isEmpty()) {
      sweepSoon();
    }
    long now = System.nanoTime();
    pending.stream()
        .filter(write -> write.isOverdue(now) || write.isUnwanted())
        .forEach(this::abandon);
    links.dropAnswered();
    links.follow(local.leader().getAsInt());
    for (int left = parked.size(); left > 0; left--) {
      PendingWrite write = parked.poll();
      if (write == null || write.isAnswered()) {
        continue;
      }
      if (write.isBackingOff(now) || write.isUnwanted()) {
        parked.add(write);
      } else {
        route(write);
      }
    }
  }

  /** Answers the pending writes: as undetermined, unless they surely had no effect. */
  @Override
  public void close() {
    closed = true;
    pending.forEach(this::abandon);
    links.close();
  }
}
