package dev.ordinal.server.rpc.place;

import com.google.common.util.concurrent.AtomicLongMap;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Figures;
import dev.ordinal.proto.store.v1.ListWaitingReply;
import dev.ordinal.proto.store.v1.ListWaitingRequest;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.health.Stall;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadDeadline;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.rpc.call.RpcCall;
import dev.ordinal.server.rpc.read.ReadQuery;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The placer's thread. It runs a {@link Term} while this replica leads and has clients to serve.
 */
public final class PlacerHost implements AutoCloseable {
  private static final Duration READ_PATIENCE = Duration.ofSeconds(10);

  /** The last leader's placer has surely seen all but so many of the records that are here. */
  private static final long UNSEEN_RECORDS_MAX = 1_024;

  private static final int LISTED_BY_DEFAULT = 100;
  private static final int LISTED_MAX = 10_000;

  final RpcCall.Backend backend;
  final StoreReplica replica;
  final LongSupplier bytesMax;

  /** Of all terms. A new one begins only when no earlier one can commit any more. */
  long commitsUnderWay;

  final AtomicLongMap<Answer.Status> answers = AtomicLongMap.create();

  private final long originNanos = System.nanoTime();
  private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
  private final Queue<PlaceStream> arrivals = new ArrayDeque<>();
  private final Thread thread;
  private @Nullable Term term;
  private volatile @Nullable Takeover takeover;
  private volatile Figures figures = Figures.NONE;
  private volatile boolean wakesOnCommit;
  private volatile boolean isWoken;
  private volatile boolean isClosed;

  /** The arguments of {@link Placer#takeOver}. */
  record Takeover(long order, long beganAt) {}

  /** {@code bytesMax}: of the placer's pools, indexes and calls together. Each turn asks anew. */
  public PlacerHost(RpcCall.Backend backend, StoreReplica replica, LongSupplier bytesMax) {
    this.backend = backend;
    this.replica = replica;
    this.bytesMax = bytesMax;
    this.thread = Thread.ofPlatform().name("placer").daemon().unstarted(this::run);
    noteNewLeader();
    thread.start();
  }

  /** Tells it that the leader has changed. It does not block. */
  public void noteNewLeader() {
    long order = backend.store().lastOrder();
    takeover = order == 0 ? null : new Takeover(order - UNSEEN_RECORDS_MAX, millis());
    wake();
  }

  /** The method {@code Place}. */
  public StreamObserver<byte[]> open(StreamObserver<PlaceReply> replies) {
    PlaceStream stream = new PlaceStream(this, replies, replica.consensus().promised());
    if (leads(stream.ballot)) {
      confirm(() -> arrivals.add(stream), stream::end);
    } else {
      stream.end(notLeader());
    }
    return stream;
  }

  /** The method {@code ListWaiting}. */
  public void list(ListWaitingRequest request, RpcCall<ListWaitingReply> call) {
    long limit = Integer.toUnsignedLong(request.getLimit());
    if (limit > LISTED_MAX) {
      throw Errors.limit("listed calls", limit, LISTED_MAX);
    }
    if (!leads(replica.consensus().promised())) {
      throw notLeader();
    }
    KeyRange keys = KeyRange.under(ReadQuery.key(request.getPrefix()));
    int count = limit == 0 ? LISTED_BY_DEFAULT : (int) limit;
    call.admit();
    execute(() ->
        call.run(() ->
            call.answer(
                term == null
                    ? ListWaitingReply.getDefaultInstance()
                    : term.list(keys, count, new Credentials(call.caller())))));
  }

  /** The figures of the last second. */
  public Figures figures() {
    return figures;
  }

  /** How many calls have got an answer with {@code status}. */
  public long answers(Answer.Status status) {
    return answers.get(status);
  }

  void publish(Figures latest) {
    figures = latest;
  }

  /** Runs {@code then} on this thread, once this replica has all that was decided until now. */
  void confirm(Runnable then, Consumer<RequestFailure> failed) {
    ReadCallback callback = new ReadCallback(_ -> execute(then), failed);
    backend
        .store()
        .read(ReadConsistency.LINEARIZABLE, 0, ReadDeadline.after(READ_PATIENCE), callback);
  }

  /** Runs {@code task} on this thread, before the next turn. */
  void execute(Runnable task) {
    inbox.add(task);
    wake();
  }

  /** A stream has frames, can be written to again, or has ended. */
  void attend(PlaceStream stream) {
    execute(() -> {
      if (term != null) {
        term.attend(stream);
      }
    });
  }

  void onCommit() {
    if (wakesOnCommit) {
      wake();
    }
  }

  private void wake() {
    if (!isWoken) {
      isWoken = true;
      LockSupport.unpark(thread);
    }
  }

  long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - originNanos);
  }

  boolean leads(Ballot ballot) {
    ReplicaView view = replica.consensus();
    return !isClosed && view.role() == ReplicaView.Role.LEADER && view.promised().equals(ballot);
  }

  RequestFailure notLeader() {
    return Errors.notLeader(backend.leaders().hint(replica.consensus().leader()));
  }

  private void run() {
    while (!isClosed) {
      isWoken = false;
      wakesOnCommit = true; // The turn may miss a commit, and then find that it needs one.
      long nextAt = 0;
      try {
        nextAt = turn();
      } catch (RuntimeException e) {
        String why = backend.replies().classify(e).getMessage();
        endTerm(Errors.of(ErrorReason.REPLICA_STALLED, "the placer starts anew: " + why));
        noteNewLeader();
      }
      wakesOnCommit = term != null && term.awaitsRecords();
      if (!isWoken) {
        LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(nextAt - millis()));
      }
    }
    RequestFailure why = Errors.stalled("it is shutting down");
    runInbox();
    endTerm(why);
    arrivals.forEach(stream -> stream.end(why));
  }

  private void runInbox() {
    for (Runnable task; (task = inbox.poll()) != null; ) {
      task.run();
    }
  }

  /** Returns when the next turn is due. */
  private long turn() {
    runInbox();
    Stall stall = backend.store().health().stall();
    if (term != null && (stall != null || !leads(term.ballot) || term.isOver())) {
      endTerm(stall == null ? notLeader() : Errors.stalled(stall.why()));
    }
    if (!arrivals.isEmpty() && (term != null || commitsUnderWay == 0)) {
      for (PlaceStream stream; (stream = arrivals.peek()) != null; arrivals.remove()) {
        join(stream);
      }
    }
    return term == null ? Long.MAX_VALUE : term.turn(millis());
  }

  private void join(PlaceStream stream) {
    if (!leads(stream.ballot) || (term != null && !term.ballot.equals(stream.ballot))) {
      stream.end(notLeader());
      return;
    }
    if (term == null) {
      term = new Term(this, stream.ballot, takeover);
    }
    term.add(stream);
  }

  private void endTerm(RequestFailure why) {
    if (term != null) {
      term.end(why);
      term = null;
      figures = Figures.NONE;
    }
  }

  /** Ends all streams, so that their clients go to another replica. */
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    Uninterruptibles.joinUninterruptibly(thread, 1, TimeUnit.SECONDS);
  }
}
