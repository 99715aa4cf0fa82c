package dev.ordinal.server.rpc.call;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.ClientConnection;
import io.grpc.stub.ServerCallStreamObserver;

/**
 * Admission control: limits the concurrent calls of one kind. An admitted call is never refused for
 * lack of capacity later. Each connection also has a small reserve, so that others cannot starve
 * it.
 */
public final class ConcurrencyLimit {
  /** The reserve of a connection is the limit divided by this. */
  private static final int OWN_PART = 64;

  private final String what;
  private final int countMax;
  private final int ownMax;
  private final Multiset<ClientConnection> admitted = HashMultiset.create();

  /** {@code what} names the kind of call in errors, in the plural. */
  public ConcurrencyLimit(String what, int countMax) {
    this.what = what;
    this.countMax = countMax;
    this.ownMax = Math.max(1, countMax / OWN_PART);
  }

  /**
   * Counts {@code call} until it ends. It must run while the call starts, because gRPC accepts
   * close handlers only then. Throws {@link RequestFailure} at the limit.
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

  /** The admitted calls, as a part of the limit. */
  public synchronized double usedRatio() {
    return (double) admitted.size() / countMax;
  }

  private synchronized boolean enter(ClientConnection connection) {
    boolean room = admitted.size() < countMax || admitted.count(connection) < ownMax;
    return room && admitted.add(connection);
  }

  private synchronized void leave(ClientConnection connection) {
    admitted.remove(connection);
  }
}
