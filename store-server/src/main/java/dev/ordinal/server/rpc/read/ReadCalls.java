package dev.ordinal.server.rpc.read;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.HotKeyQueue;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadDeadline;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.rpc.call.RpcCall;
import io.grpc.Context;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The methods {@code Read} and {@code ReadStream}. */
public final class ReadCalls {
  /** From this length on, the linearizable reads in a hot key's queue share read indexes. */
  private static final int LONG_QUEUE = 3;

  private final StoreApi store;
  private final PageReader pages;
  private final HotKeyQueue hotKeys;

  public ReadCalls(StoreApi store, PageReader pages, HotKeyQueue hotKeys) {
    this.store = store;
    this.pages = pages;
    this.hotKeys = hotKeys;
  }

  /**
   * A small read that need not wait is answered on the event loop: it costs less than a thread hop,
   * and never queues behind other reads. All others run in the read pool.
   */
  public void read(ReadRequest request, RpcCall<ReadReply> call) {
    ReadQuery query = ReadQuery.of(request);
    if (request.hasTurn()) {
      readInTurn(request, query, call);
      return;
    }
    OptionalLong known = store.tryRead(consistency(request), request.getHistory());
    TrafficClass traffic = query.isSmall() ? TrafficClass.INTERACTIVE : TrafficClass.PAGE;
    if (query.isSmall() && known.isPresent() && call.isOpen(traffic)) {
      answer(query, known.getAsLong(), call);
      return;
    }
    call.admit();
    call.read(
        consistency(request),
        request.getHistory(),
        order -> call.inPool(traffic, () -> answer(query, order, call)));
  }

  /** Waits for the requested consistency and for its turn, and reads the latest state. */
  private void readInTurn(ReadRequest request, ReadQuery query, RpcCall<ReadReply> call) {
    Key key = ReadQuery.key(request.getTurn().getKey());
    if (request.hasAt() || !query.isSmall() || !query.keys().contains(key)) {
      throw Errors.of(
          ErrorReason.TURN_WITHOUT_KEY,
          "a read that queues for a contended key must include that key, name at most"
              + " 16 keys, and not set 'at'; the key was "
              + key);
    }
    call.admit();
    ReadDeadline deadline = CurrentCall.readDeadline(store.health().patience());
    Consumer<Runnable> enqueue =
        answer ->
            hotKeys.enqueue(
                key,
                new HotKeyQueue.Contender(
                    request.getTurn().getMillis(), deadline.left(), call::isCancelled, answer));
    Runnable answer = () -> answerInTurn(query, call);
    if (request.hasLinearizable() && hotKeys.waiting(key) >= LONG_QUEUE) {
      enqueue.accept(linearizably(request.getHistory(), call, answer));
    } else {
      call.read(consistency(request), request.getHistory(), _ -> enqueue.accept(answer));
    }
  }

  /**
   * Returns a task that runs {@code answer} once this replica has every commit that was
   * acknowledged before now. Any read index that is requested from now on proves that, so after a
   * long wait the task usually finds one and sends no message.
   */
  private static Runnable linearizably(long history, RpcCall<ReadReply> call, Runnable answer) {
    long arrived = System.nanoTime();
    return Context.current()
        .wrap(() ->
            call.run(() -> {
              long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - arrived);
              call.read(new ReadConsistency.Bounded(waitedMillis, 0), history, _ -> answer.run());
            }));
  }

  /**
   * The whole queue waits for this reply, so a single key is read on the thread that begins the
   * turn, which may be the apply thread. That key is in memory. Further keys may need the disk, and
   * are read in the pool.
   */
  private void answerInTurn(ReadQuery query, RpcCall<ReadReply> call) {
    if (query.keys().size() == 1 && call.isOpen(TrafficClass.INTERACTIVE)) {
      answer(query, store.lastOrder(), call);
    } else {
      call.inPool(TrafficClass.INTERACTIVE, () -> answer(query, store.lastOrder(), call));
    }
  }

  /**
   * Checks again that the call is allowed, since the rules may have changed up to {@code order}.
   */
  private void answer(ReadQuery query, long order, RpcCall<ReadReply> call) {
    call.run(() -> call.answer(page(query, order, call)));
  }

  private ReadReply page(ReadQuery query, long order, RpcCall<ReadReply> call) {
    boolean hidesProbe = query.hasProbe() && !call.mayRead(ReadQuery.PROBE);
    return pages.read(hidesProbe ? query.withoutProbe() : query, order);
  }

  private static ReadConsistency consistency(ReadRequest request) {
    return switch (request.getConsistencyCase()) {
      case AT -> new ReadConsistency.At(request.getAt());
      case LINEARIZABLE -> ReadConsistency.LINEARIZABLE;
      case BOUNDED ->
          new ReadConsistency.Bounded(
              request.getBounded().getAgeMillisMax(), request.getBounded().getMissingMax());
      case LATEST, CONSISTENCY_NOT_SET -> ReadConsistency.LATEST;
    };
  }

  public void readStream(ReadRequest request, RpcCall<ReadReply> call) {
    ReadQuery query = ReadQuery.of(request);
    call.admit();
    call.read(
        consistency(request),
        request.getHistory(),
        order -> call.inPool(TrafficClass.PAGE, () -> sendPages(query, order, call)));
  }

  /** One page after another, as the caller reads them. */
  private void sendPages(ReadQuery query, long order, RpcCall<ReadReply> call) {
    ReadReply page = page(query, order, call);
    if (page.getContinuation().isEmpty()) {
      call.answer(page);
    } else {
      call.send(page);
      ReadQuery rest = query.from(ReadQuery.key(page.getContinuation()));
      call.inPool(TrafficClass.PAGE, () -> sendPages(rest, order, call));
    }
  }
}
