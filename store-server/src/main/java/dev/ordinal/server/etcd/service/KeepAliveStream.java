package dev.ordinal.server.etcd.service;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.etcd.LeaseKeepAliveRequest;
import dev.ordinal.proto.etcd.LeaseKeepAliveResponse;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdCall;
import io.grpc.ServerCall;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code LeaseKeepAlive}. It renews several leases at once, and answers in the order of
 * the requests. Used by the event loop of its connection.
 */
final class KeepAliveStream extends ServerCall.Listener<LeaseKeepAliveRequest> {
  private static final int IN_FLIGHT_MAX = 64;

  private final EtcdBackend backend;
  private final ServerCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream;
  private final EtcdCall<LeaseKeepAliveResponse> call;
  private final Queue<Renewal> inFlight = new ArrayDeque<>();
  private boolean halfClosed;

  /** A request, and its answer once that is known. */
  private static final class Renewal {
    private @Nullable LeaseKeepAliveResponse response;
  }

  private KeepAliveStream(
      EtcdBackend backend, ServerCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream) {
    this.backend = backend;
    this.stream = stream;
    this.call = new EtcdCall<>(backend, stream);
  }

  static KeepAliveStream open(
      EtcdBackend backend, ServerCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream) {
    stream.request(IN_FLIGHT_MAX);
    return new KeepAliveStream(backend, stream);
  }

  @Override
  public void onMessage(LeaseKeepAliveRequest request) {
    Renewal renewal = new Renewal();
    inFlight.add(renewal);
    call.run(() -> renew(renewal, request.getID()));
  }

  private void renew(Renewal renewal, long id) {
    if (id <= 0) {
      answer(renewal, id, null);
      return;
    }
    call.write(
        new Command.KeepAlive(List.of(id), List.of()),
        outcome -> {
          if (!(outcome instanceof Outcome.KeptAlive(List<Long> ended, _))) {
            throw call.unexpected(outcome);
          }
          answer(
              renewal,
              id,
              ended.contains(id) ? null : backend.store().leaseHeader(call.caller(), id));
        });
  }

  private void answer(Renewal renewal, long id, @Nullable LeaseHeader lease) {
    renewal.response =
        LeaseKeepAliveResponse.newBuilder()
            .setHeader(backend.header())
            .setID(id)
            .setTTL(lease == null ? 0 : EtcdLeases.grantedSeconds(lease))
            .build();
    for (Renewal first = inFlight.peek();
        first != null && first.response != null;
        first = inFlight.peek()) {
      inFlight.remove();
      call.send(first.response);
      stream.request(1);
    }
    completeIfDone();
  }

  @Override
  public void onHalfClose() {
    halfClosed = true;
    completeIfDone();
  }

  private void completeIfDone() {
    if (halfClosed && inFlight.isEmpty()) {
      call.complete();
    }
  }
}
