package dev.ordinal.server.rpc.read;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.read.HotKeyQueue;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.rpc.call.RpcCall;
import java.util.OptionalLong;

/** Read and ReadStream. */
public final class ReadCalls {
  private final StoreApi store;
  private final PageReader pages;
  private final HotKeyQueue hotKeys;

  public ReadCalls(StoreApi store, PageReader pages, HotKeyQueue hotKeys) {
    this.store = store;
    this.pages = pages;
    this.hotKeys = hotKeys;
  }

  /**
   * A small read that need not wait is answered here, where it came in: a hop costs more than it,
   * and it is served however many others wait. The next page of a large one is read when its client
   * has taken what it asked for before.
   */
  public void read(ReadRequest request, RpcCall<ReadReply> call) {
    ReadQuery query = ReadQuery.of(request);
    if (request.hasTurn()) {
      readInTurn(request, query, call);
      return;
    }
    OptionalLong known = store.tryRead(consistency(request), request.getHistory());
    TrafficClass traffic = query.isSmall() ? TrafficClass.NEWS : TrafficClass.PAGE;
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

  /** First what it must see is there, then it waits for its turn: by then there may be more. */
  private void readInTurn(ReadRequest request, ReadQuery query, RpcCall<ReadReply> call) {
    Key key = ReadQuery.key(request.getTurn().getKey());
    if (request.hasAt() || !query.isSmall() || !query.keys().contains(key)) {
      throw Errors.invalid(
          "TURN_WITHOUT_KEY",
          "a turn is for one of at most 16 keys that are read as they are now, was for " + key);
    }
    call.admit();
    HotKeyQueue.Contender contender =
        new HotKeyQueue.Contender(
            request.getTurn().getMillis(),
            CurrentCall.readDeadline().left(),
            call::isCancelled,
            () -> answerInTurn(query, call));
    call.read(consistency(request), request.getHistory(), _ -> hotKeys.enqueue(key, contender));
  }

  /**
   * Everybody in the line waits for this answer, so it is made on the thread that begins the turn,
   * which may be the one that applies. Turns keep their own key in memory. Other keys may need the
   * disk, and are read in the pool.
   */
  private void answerInTurn(ReadQuery query, RpcCall<ReadReply> call) {
    if (query.keys().size() == 1 && call.isOpen(TrafficClass.NEWS)) {
      answer(query, store.lastOrder(), call);
    } else {
      call.inPool(TrafficClass.NEWS, () -> answer(query, store.lastOrder(), call));
    }
  }

  /** A step of its own: the rules as of {@code order} have to allow it. */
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
