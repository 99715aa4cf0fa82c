package dev.ordinal.server.etcd.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.Message;
import com.google.rpc.Code;
import dev.ordinal.journal.feed.SnapshotPin;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdCall;
import dev.ordinal.server.etcd.kv.AnswerSize;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.kv.KvAnswers;
import dev.ordinal.server.etcd.kv.KvNeeds;
import dev.ordinal.server.etcd.kv.KvOp;
import dev.ordinal.server.etcd.kv.KvResult;
import dev.ordinal.server.etcd.kv.KvSteps;
import dev.ordinal.server.etcd.kv.Revisions;
import dev.ordinal.server.outbound.LargeMessage;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.outbound.TrafficClass;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs KV requests. One without writes reads a snapshot. One with writes commits, and its answer is
 * then built from the snapshot before the commit.
 *
 * <p>An answer that turns out long is built again with deferred rows, and sent in pieces from a
 * pinned snapshot.
 */
public final class KvEngine {
  /** An answer holds this much of its rows. That is more than the largest row. */
  private static final long HELD_BYTES_MAX = 2 << 20;

  private final EtcdBackend backend;
  private final StoreApi store;
  private final long workingBytesMax;
  private final KvSteps steps = new KvSteps(new SecureRandom().nextLong(1L << 61, 1L << 62));
  private final Cache<StoredView.Rest, Long> remaining = StoredView.newCache();

  /** What a request is run for. */
  private enum Purpose {
    /** The client's answer, of any length. */
    ANSWER,
    /** A few held rows. */
    ROWS,
    /** The same at the oldest revision that is left, if the request's own is compacted. */
    ROWS_AT_OR_AFTER
  }

  public KvEngine(EtcdBackend backend, Outbound outbound) {
    this.backend = backend;
    this.store = backend.store();
    this.workingBytesMax = outbound.workingBytesMax();
  }

  /** Answers or fails {@code call}, whose response has the class {@code type}. */
  <R> void answer(EtcdCall<R> call, KvOp request, Class<R> type) {
    Consumer<KvResult> send =
        result -> {
          LargeMessage response = KvResponses.of(result, backend.header(result.revision()));
          if (response instanceof LargeMessage.Whole(Message whole)) {
            call.answer(type.cast(whole));
          } else {
            call.answerInPieces(response);
          }
        };
    start(new Execution(call, request, Purpose.ANSWER, send));
  }

  /** Passes a result with few rows to {@code done} as a step of {@code call}, or fails the call. */
  void execute(EtcdCall<?> call, KvOp request, Consumer<KvResult> done) {
    start(new Execution(call, request, Purpose.ROWS, done));
  }

  /** The same for a range at an applied revision, or at the oldest one left when it is read. */
  void readAtOrAfter(EtcdCall<?> call, KvOp.Range range, Consumer<KvResult> done) {
    start(new Execution(call, range, Purpose.ROWS_AT_OR_AFTER, done));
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
    private final Purpose purpose;
    private final Consumer<KvResult> done;
    private @Nullable SnapshotPin pin;
    private boolean defers;

    Execution(EtcdCall<?> call, KvOp request, Purpose purpose, Consumer<KvResult> done) {
      this.purpose = purpose;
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
      if (defers) {
        readLatest(pinUntilEnd().reader());
        return;
      }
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
        if (purpose != Purpose.ROWS_AT_OR_AFTER) {
          throw overtaken;
        }
        call.inPool(TrafficClass.PAGE, this::readLatest);
      }
    }

    private void readLatest(SnapshotReader reader) {
      long latest = store.lastOrder();
      long oldest = Revisions.compactedThrough(store.head());
      KvOp wanted = request;
      if (purpose == Purpose.ROWS_AT_OR_AFTER && request instanceof KvOp.Range range) {
        long revision = Math.max(range.revision(), oldest);
        if (revision > latest) {
          // Its slot is written, and will be announced in a moment.
          call.inPool(TrafficClass.PAGE, this::readLatest);
          return;
        }
        wanted = new KvOp.Range(range.keys(), revision, range.serializable(), range.options());
      }
      KvOp chosen = wanted;
      // After the revision is chosen: the rules may have changed up to it.
      if (mayRead()) {
        deliver(size -> answers(reader, latest, size).read(chosen, oldest), this::readLatest);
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
        pin = pinUntilEnd();
      }
      call.write(new Command.Submit(transaction), this::committed);
    }

    private SnapshotPin pinUntilEnd() {
      SnapshotPin taken = store.pin();
      call.onEnd(taken::close);
      if (needs.namesRevision()) {
        taken.moveTo(Math.min(taken.order(), store.head().retention().floor()));
      }
      return taken;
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
      if (purpose == Purpose.ANSWER) {
        call.markCommitted();
      }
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
        call.close(
            EtcdFailure.own(
                Code.PERMISSION_DENIED,
                "the writes have taken effect, but"
                    + " the caller has lost the right to read the answer"));
        return;
      }
      SnapshotReader reader = pin == null ? store.snapshots() : pin.reader();
      deliver(
          size -> answers(reader, before, size).replay(request, path, changed),
          () -> replayNow(before, path, changed));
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
        call.inPool(TrafficClass.PAGE, step);
      } else if (call.hasRoom() && isInMemory(reads, revision)) {
        step.run();
      } else {
        call.inPool(TrafficClass.INTERACTIVE, step);
      }
    }

    private boolean isInMemory(KvNeeds reads, long revision) {
      SnapshotReader reader = store.snapshots();
      return !reads.namesRevision() && reads.looksUpOnly(key -> reader.isInMemory(key, revision));
    }

    /** If the rows are too many to hold, {@code again} runs later, and defers them. */
    private void deliver(Function<AnswerSize, KvResult> build, Runnable again) {
      AnswerSize size = newSize();
      KvResult result;
      try {
        result = build.apply(size);
      } catch (AnswerSize.HeapExceeded _) {
        if (defers || purpose != Purpose.ANSWER) {
          throw EtcdFailure.own(
              Code.RESOURCE_EXHAUSTED,
              "sorting the answer takes more than "
                  + (workingBytesMax >> 20)
                  + " MiB; set a limit, sort ascending by key, or raise the replica's --memory");
        }
        defers = true;
        call.inPool(TrafficClass.PAGE, again);
        return;
      }
      if (defers) {
        call.hold(size.heapBytes());
      } else if (pin != null) {
        pin.close();
      }
      done.accept(result);
    }

    private AnswerSize newSize() {
      long bytesMax = backend.settings().answerBytesMax();
      return defers
          ? AnswerSize.deferring(workingBytesMax, bytesMax, KvResponses::rowBytes)
          : AnswerSize.holding(purpose == Purpose.ANSWER ? HELD_BYTES_MAX : workingBytesMax);
    }
  }
}
