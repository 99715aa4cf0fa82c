package dev.ordinal.server.etcd.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.rpc.Code;
import dev.ordinal.journal.feed.SnapshotPin;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.call.EtcdCall;
import dev.ordinal.server.etcd.kv.AnswerSize;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.kv.KvAnswers;
import dev.ordinal.server.etcd.kv.KvNeeds;
import dev.ordinal.server.etcd.kv.KvOp;
import dev.ordinal.server.etcd.kv.KvResult;
import dev.ordinal.server.etcd.kv.KvSteps;
import dev.ordinal.server.etcd.kv.Revisions;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.outbound.TrafficClass;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs KV requests. One without writes reads a snapshot. One with writes commits, and its answer is
 * then built from the snapshot before the commit.
 */
public final class KvEngine {
  private static final long LARGE_ANSWER_BYTES = 1 << 20;

  private final StoreApi store;
  private final Outbound outbound;
  private final long answerBytesMax;
  private final KvSteps steps = new KvSteps(new SecureRandom().nextLong(1L << 61, 1L << 62));
  private final Cache<StoredView.Rest, Long> remaining = StoredView.newCache();

  /** Makes the check for room and the sending of a large answer one step. */
  private final Object largeAnswers = new Object();

  public KvEngine(StoreApi store, Outbound outbound) {
    this.store = store;
    this.outbound = outbound;
    this.answerBytesMax = outbound.replyBytesMax();
  }

  /** Passes the result to {@code done} as a step of {@code call}, or fails the call. */
  void execute(EtcdCall<?> call, KvOp request, Consumer<KvResult> done) {
    start(new Execution(call, request, false, done));
  }

  /** The same for a range at an applied revision, or at the oldest one left when it is read. */
  void readAtOrAfter(EtcdCall<?> call, KvOp.Range range, Consumer<KvResult> done) {
    start(new Execution(call, range, true, done));
  }

  private static void start(Execution execution) {
    if (!execution.mayRead()) {
      return;
    }
    if (execution.needs.writes()) {
      execution.write();
    } else {
      execution.read();
    }
  }

  /** One request on its way. */
  private final class Execution {
    private final EtcdCall<?> call;
    private final KvOp request;
    private final KvNeeds needs;
    private final boolean skipsCompacted;
    private final Consumer<KvResult> done;
    private @Nullable SnapshotPin pin;
    private boolean pooled;

    Execution(EtcdCall<?> call, KvOp request, boolean skipsCompacted, Consumer<KvResult> done) {
      this.skipsCompacted = skipsCompacted;
      this.call = call;
      this.request = request;
      this.needs = KvNeeds.of(request);
      this.done = done;
    }

    boolean mayRead() {
      return call.authorize(Right.READ, needs::revealed);
    }

    void read() {
      if (needs.isSerializableAt(store.lastOrder())) {
        schedule(needs, store.lastOrder(), this::readLatest);
      } else {
        call.readLinearizably(_ -> schedule(needs, store.lastOrder(), this::readLatest));
      }
    }

    /** The floor may pass the latest revision at any time. A pin keeps a scan of it alive. */
    private void readLatest() {
      if (needs.isSmall()) {
        try {
          readLatest(store.snapshots());
          return;
        } catch (NotRetained overtaken) {
          // Once more, with a pin.
        }
      }
      try (SnapshotPin latest = store.pin()) {
        readLatest(latest.reader());
      } catch (NotRetained overtaken) {
        if (!skipsCompacted) {
          throw overtaken;
        }
        inPool(TrafficClass.PAGE, this::readLatest);
      }
    }

    private void readLatest(SnapshotReader reader) {
      long latest = store.lastOrder();
      long oldest = Revisions.compactedThrough(store.head());
      KvOp wanted = request;
      if (skipsCompacted && request instanceof KvOp.Range range) {
        long revision = Math.max(range.revision(), oldest);
        if (revision > latest) {
          // Its slot is written, and will be announced in a moment.
          inPool(TrafficClass.PAGE, this::readLatest);
          return;
        }
        wanted = new KvOp.Range(range.keys(), revision, range.serializable(), range.options());
      }
      // After the revision is chosen: the rules may have changed up to it.
      if (mayRead()) {
        AnswerSize size = new AnswerSize(answerBytesMax);
        KvAnswers answers = answers(reader, latest, size);
        deliver(answers.read(wanted, oldest), size, this::readLatest);
      }
    }

    void write() {
      if (needs.namesRevision()) {
        call.readLinearizably(
            latest -> commit(steps.of(request, Revisions.compactedThrough(store.head()), latest)));
      } else {
        commit(steps.of(request));
      }
    }

    private void commit(Transaction transaction) {
      if (needs.readsRows()) {
        pin = store.pin();
        call.onEnd(pin::close);
      }
      call.write(new Command.Submit(transaction), this::committed);
    }

    private void committed(Outcome outcome) {
      if (outcome instanceof Outcome.Committed committed) {
        replay(committed.order() - 1, List.of(), true);
      } else if (outcome instanceof Outcome.Evaluated(long order, boolean changed, var path)) {
        replay(changed ? order - 1 : order, path, changed);
      } else {
        EtcdFailure known =
            outcome instanceof Outcome.Refused refused ? steps.failure(refused) : null;
        throw known == null ? call.unexpected(outcome) : known;
      }
    }

    private void replay(long before, List<Boolean> path, boolean changed) {
      KvNeeds taken = needs.readsRows() ? KvNeeds.ofReplay(request, path) : needs;
      if (taken.readsRows()) {
        schedule(taken, before, () -> replayNow(before, path, changed));
      } else {
        replayNow(before, path, changed);
      }
    }

    private void replayNow(long before, List<Boolean> path, boolean changed) {
      // The leader checks only the writes, and this replica's rules may have been stale at first.
      if (needs.readsRows() && !call.has(Right.READ, needs::revealed)) {
        throw EtcdFailure.own(
            Code.PERMISSION_DENIED,
            "the writes have taken effect, but the caller has lost the right to read the answer");
      }
      AnswerSize size = new AnswerSize(answerBytesMax);
      SnapshotReader reader = pin == null ? store.snapshots() : pin.reader();
      KvResult result = answers(reader, before, size).replay(request, path, changed);
      deliver(result, size, () -> replayNow(before, path, changed));
    }

    private KvAnswers answers(SnapshotReader reader, long before, AnswerSize size) {
      return new KvAnswers(revision -> new StoredView(reader, revision, remaining), before, size);
    }

    /**
     * A few lookups in memory cost less than a hop to another thread. The event loop must not wait
     * for the disk, because it may also run consensus.
     */
    private void schedule(KvNeeds reads, long revision, Runnable step) {
      if (!reads.isSmall()) {
        inPool(TrafficClass.PAGE, step);
      } else if (call.hasRoom() && isInMemory(reads, revision)) {
        step.run();
      } else {
        inPool(TrafficClass.INTERACTIVE, step);
      }
    }

    private boolean isInMemory(KvNeeds reads, long revision) {
      SnapshotReader reader = store.snapshots();
      return !reads.namesRevision() && reads.looksUpOnly(key -> reader.isInMemory(key, revision));
    }

    /** A large answer for which another has taken the room is dropped, and built again later. */
    private void deliver(KvResult result, AnswerSize size, Runnable again) {
      if (size.bytes() < LARGE_ANSWER_BYTES) {
        finish(result);
        return;
      }
      // An event loop must not wait for the lock.
      if (!pooled || !finishIfRoom(result, size)) {
        inPool(TrafficClass.PAGE, again);
      }
    }

    private boolean finishIfRoom(KvResult result, AnswerSize size) {
      synchronized (largeAnswers) {
        boolean room = outbound.hasRoomForReply(size.bytes());
        if (room) {
          finish(result);
        }
        return room;
      }
    }

    private void inPool(TrafficClass traffic, Runnable step) {
      pooled = true;
      call.inPool(traffic, step);
    }

    private void finish(KvResult result) {
      if (pin != null) {
        pin.close();
      }
      done.accept(result);
    }
  }
}
