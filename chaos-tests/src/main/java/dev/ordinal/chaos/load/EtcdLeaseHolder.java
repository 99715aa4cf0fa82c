package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.LeaseCall;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseKeepAliveRequest;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.simulation.conditions.Chance;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Holds one lease after the other through etcd's API, and then revokes or abandons it. */
record EtcdLeaseHolder(int number, LoadContext context, EtcdMembers members, Chance chance)
    implements Callable<@Nullable Void> {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final long TTL_SECONDS = 2;
  private static final long REST_MILLIS_MAX = 600;
  private static final int RENEWALS_MAX = 12;

  @Override
  public @Nullable Void call() throws InterruptedException {
    while (context.rest(chance, REST_MILLIS_MAX)) {
      try {
        hold();
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
          EtcdMembers.requireFault(e);
        }
      }
    }
    return null;
  }

  private void hold() throws InterruptedException {
    long began = System.nanoTime();
    var grant = LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
    long lease = ask(LeaseGrpc.getLeaseGrantMethod(), grant).getID();
    agreed(began, lease, TTL_SECONDS);
    context.workload().offer(lease);
    var renewal = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    for (int left = chance.between(1, RENEWALS_MAX); left > 0; left--) {
      if (!context.rest(chance, REST_MILLIS_MAX)) {
        return;
      }
      began = System.nanoTime();
      long seconds = ask(LeaseGrpc.getLeaseKeepAliveMethod(), renewal).getTTL();
      if (seconds == 0) {
        return;
      }
      agreed(began, lease, seconds);
    }
    if (chance.oneIn(2)) {
      context
          .recorder()
          .said(new LeaseCall(new Span(number, System.nanoTime(), Span.NEVER), lease, 0));
      var _ =
          ask(
              LeaseGrpc.getLeaseRevokeMethod(),
              LeaseRevokeRequest.newBuilder().setID(lease).build());
    }
  }

  private <Q, R> R ask(MethodDescriptor<Q, R> method, Q request) {
    return ClientCalls.blockingUnaryCall(
        members.any(chance), method, CallOptions.DEFAULT.withDeadlineAfter(PATIENCE), request);
  }

  private void agreed(long began, long lease, long seconds) {
    Span span = new Span(number, began, System.nanoTime());
    context.recorder().said(new LeaseCall(span, lease, TimeUnit.SECONDS.toNanos(seconds)));
  }
}
