package dev.ordinal.server.rpc.call;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.ClientConnection;
import io.grpc.stub.ServerCallStreamObserver;

/**
 * How many calls of a kind may be under way: whoever is let in is not refused for want of room.
 * Each connection has a little room of its own, so that no other can take the last.
 */
public final class ConcurrencyLimit {
  /** Of the room for all, what a connection has for itself beside it. */
  private static final int OWN_PART = 64;

  private final String what;
  private final int countMax;
  private final int ownMax;
  private final Multiset<ClientConnection> admitted = HashMultiset.create();

  /**
   * @param what the kind, in the plural
   */
  public ConcurrencyLimit(String what, int countMax) {
    this.what = what;
    this.countMax = countMax;
    this.ownMax = Math.max(1, countMax / OWN_PART);
  }

  /**
   * Counts {@code call} until it has ended, by an answer, an error or its caller. Only while the
   * call comes in: later, gRPC tells nobody else of its end. Throws the error for the caller if too
   * many are under way.
   */
  public void admit(ServerCallStreamObserver<?> call) {
    ClientConnection connection = CallFlow.current().connection();
    if (!enter(connection)) {
      throw Errors.overloaded(what, countMax, countMax);
    }
    Runnable leave = () -> leave(connection);
    call.setOnCloseHandler(leave);
    call.setOnCancelHandler(leave);
  }

  private synchronized boolean enter(ClientConnection connection) {
    boolean room = admitted.size() < countMax || admitted.count(connection) < ownMax;
    return room && admitted.add(connection);
  }

  private synchronized void leave(ClientConnection connection) {
    admitted.remove(connection);
  }
}
