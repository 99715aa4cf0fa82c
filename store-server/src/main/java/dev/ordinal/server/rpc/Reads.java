package dev.ordinal.server.rpc;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.outbound.TrafficClass;
import java.util.OptionalLong;

/** Read and ReadStream. */
final class Reads {
  private final ReadCoordinator coordinator;
  private final Pages pages;
  private final KeyTurns turns;

  Reads(ReadCoordinator coordinator, Pages pages, KeyTurns turns) {
    this.coordinator = coordinator;
    this.pages = pages;
    this.turns = turns;
  }

  /**
   * A small read that need not wait is answered here, where it came in: a hop costs more than it,
   * and it is served however many others wait. The next page of a large one is read when its client
   * has taken what it asked for before.
   */
  void read(ReadRequest request, Exchange<ReadReply> call) {
    Query query = Query.of(request);
    if (request.hasTurn()) {
      readInTurn(request, query, call);
      return;
    }
    OptionalLong known = coordinator.known(request);
    TrafficClass traffic = query.isSmall() ? TrafficClass.NEWS : TrafficClass.PAGE;
    if (query.isSmall() && known.isPresent() && call.isOpen(traffic)) {
      answer(query, known.getAsLong(), call);
      return;
    }
    call.admit();
    call.seek(request, order -> call.inPool(traffic, () -> answer(query, order, call)));
  }

  /** First what it must see is there, then it waits for its turn: by then there may be more. */
  private void readInTurn(ReadRequest request, Query query, Exchange<ReadReply> call) {
    Key key = Query.key(request.getTurn().getKey());
    if (request.hasAt() || !query.isSmall() || !query.keys().contains(key)) {
      throw Errors.invalid(
          "TURN_WITHOUT_KEY",
          "a turn is for one of at most 16 keys that are read as they are now, was for " + key);
    }
    call.admit();
    KeyTurns.Asker asker =
        new KeyTurns.Asker(
            request.getTurn().getMillis(),
            coordinator.patience(),
            call::isCancelled,
            () -> answerInTurn(query, call));
    call.seek(request, _ -> turns.ask(key, asker));
  }

  /**
   * Everybody in the line waits for this answer, so it is made on the thread that begins the turn,
   * which may be the one that applies. Turns keep their own key in memory. Other keys may need the
   * disk, and are read in the pool.
   */
  private void answerInTurn(Query query, Exchange<ReadReply> call) {
    if (query.keys().size() == 1 && call.isOpen(TrafficClass.NEWS)) {
      answer(query, coordinator.lastOrder(), call);
    } else {
      call.inPool(TrafficClass.NEWS, () -> answer(query, coordinator.lastOrder(), call));
    }
  }

  /** A step of its own: the rules as of {@code order} have to allow it. */
  private void answer(Query query, long order, Exchange<ReadReply> call) {
    call.run(() -> call.answer(page(query, order, call)));
  }

  private ReadReply page(Query query, long order, Exchange<ReadReply> call) {
    boolean hidesProbe = query.hasProbe() && !call.mayRead(Query.PROBE);
    return pages.read(hidesProbe ? query.withoutProbe() : query, order);
  }

  void readStream(ReadRequest request, Exchange<ReadReply> call) {
    Query query = Query.of(request);
    call.admit();
    call.seek(
        request, order -> call.inPool(TrafficClass.PAGE, () -> sendPages(query, order, call)));
  }

  /** One page after another, as the caller reads them. */
  private void sendPages(Query query, long order, Exchange<ReadReply> call) {
    ReadReply page = page(query, order, call);
    if (page.getContinuation().isEmpty()) {
      call.answer(page);
    } else {
      call.send(page);
      Query rest = query.from(Query.key(page.getContinuation()));
      call.inPool(TrafficClass.PAGE, () -> sendPages(rest, order, call));
    }
  }
}
