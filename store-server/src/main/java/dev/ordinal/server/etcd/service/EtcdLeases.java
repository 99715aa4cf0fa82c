package dev.ordinal.server.etcd.service;

import com.google.rpc.Code;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrantResponse;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseLeasesResponse;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LeaseRevokeResponse;
import dev.ordinal.proto.etcd.LeaseStatus;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveResponse;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdCall;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import dev.ordinal.server.outbound.TrafficClass;
import io.grpc.ServerMethodDefinition;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** The service {@code etcdserverpb.Lease}. Its leases are the store's granted leases. */
public final class EtcdLeases {
  /** etcd raises a shorter time to live to this, so that a lease outlasts an election. */
  private static final long SECONDS_MIN = 2;

  private static final long SECONDS_MAX = Duration.ofMillis(Limits.LONG_TTL_MILLIS_MAX).toSeconds();

  private final EtcdBackend backend;
  private final StoreApi store;
  private final SecureRandom ids = new SecureRandom();

  public EtcdLeases(EtcdBackend backend) {
    this.backend = backend;
    this.store = backend.store();
  }

  public List<ServerMethodDefinition<?, ?>> methods() {
    return List.of(
        EtcdCall.method(backend, LeaseGrpc.getLeaseGrantMethod(), this::grant),
        EtcdCall.method(backend, LeaseGrpc.getLeaseRevokeMethod(), this::revoke),
        EtcdCall.method(backend, LeaseGrpc.getLeaseTimeToLiveMethod(), this::timeToLive),
        EtcdCall.method(backend, LeaseGrpc.getLeaseLeasesMethod(), (_, call) -> list(call)),
        ServerMethodDefinition.create(
            LeaseGrpc.getLeaseKeepAliveMethod(), (call, _) -> KeepAliveStream.open(backend, call)));
  }

  private void grant(LeaseGrantRequest request, EtcdCall<LeaseGrantResponse> call) {
    long seconds = Math.max(SECONDS_MIN, request.getTTL());
    grant(
        call,
        request.getID(),
        seconds,
        id ->
            call.answer(
                LeaseGrantResponse.newBuilder()
                    .setHeader(backend.header())
                    .setID(id)
                    .setTTL(seconds)
                    .build()));
  }

  /** Passes the lease's ID to {@code granted}. If {@code wanted} is 0, the ID is random. */
  void grant(EtcdCall<?> call, long wanted, long seconds, LongConsumer granted) {
    if (seconds > SECONDS_MAX) {
      throw EtcdError.TTL_TOO_LARGE.failure();
    }
    if (wanted < 0) {
      throw EtcdFailure.own(
          Code.INVALID_ARGUMENT,
          "a lease ID must be positive, or 0 to let the server choose; was " + wanted);
    }
    long id = wanted == 0 ? ids.nextLong(1L << 60, Long.MAX_VALUE) : wanted;
    call.write(
        new Command.GrantLease(id, TimeUnit.SECONDS.toMillis(seconds), true),
        outcome -> {
          if (outcome instanceof Outcome.LeaseExists) {
            throw EtcdError.LEASE_EXISTS.failure();
          }
          if (!(outcome instanceof Outcome.LeaseGranted)) {
            throw call.unexpected(outcome);
          }
          granted.accept(id);
        });
  }

  private void revoke(LeaseRevokeRequest request, EtcdCall<LeaseRevokeResponse> call) {
    if (request.getID() <= 0) {
      throw EtcdError.LEASE_NOT_FOUND.failure();
    }
    call.write(
        new Command.RevokeLease(request.getID()),
        outcome -> {
          if (!(outcome instanceof Outcome.LeaseRevoked(_, long order))) {
            throw call.unexpected(outcome);
          }
          ResponseHeader header = order == 0 ? backend.header() : backend.header(order);
          call.answer(LeaseRevokeResponse.newBuilder().setHeader(header).build());
        });
  }

  private void timeToLive(LeaseTimeToLiveRequest request, EtcdCall<LeaseTimeToLiveResponse> call) {
    call.readLinearizably(
        _ -> call.inPool(TrafficClass.PAGE, () -> call.answer(describe(request, call))));
  }

  private LeaseTimeToLiveResponse describe(LeaseTimeToLiveRequest request, EtcdCall<?> call) {
    long clock = store.head().clock().millis();
    LeaseTimeToLiveResponse.Builder response =
        LeaseTimeToLiveResponse.newBuilder().setHeader(backend.header()).setID(request.getID());
    if (Expiry.isDeadline(request.getID())) {
      // What a native key with a time to live shows as its lease.
      long left = Math.floorDiv(Expiry.deadlineIn(request.getID()) - clock, 1_000);
      return response.setTTL(Math.max(-1, left)).setGrantedTTL(Math.max(1, left)).build();
    }
    LeaseHeader lease = store.leaseHeader(call.caller(), request.getID());
    if (lease == null) {
      return response.setTTL(-1).build();
    }
    LeaseImage whole = request.getKeys() ? store.lease(call.caller(), lease.id()) : null;
    if (whole != null) {
      List<Key> keys = whole.keys().stream().filter(EtcdKeys.ALL::contains).toList();
      if (call.authorize(Right.READ, () -> keys.stream().map(KeyRange::of).toList())) {
        keys.forEach(key -> response.addKeys(EtcdMessages.bytes(key)));
      }
    }
    return response
        .setTTL(TimeUnit.MILLISECONDS.toSeconds(lease.remainingMillis(clock)))
        .setGrantedTTL(grantedSeconds(lease))
        .build();
  }

  /** Rounded up, because 0 would say that a short lease of a native client has ended. */
  static long grantedSeconds(LeaseHeader lease) {
    return Math.ceilDiv(lease.ttlMillis(), TimeUnit.SECONDS.toMillis(1));
  }

  private void list(EtcdCall<LeaseLeasesResponse> call) {
    call.readLinearizably(_ -> call.inPool(TrafficClass.PAGE, () -> call.answer(granted())));
  }

  private LeaseLeasesResponse granted() {
    LeaseLeasesResponse.Builder response =
        LeaseLeasesResponse.newBuilder().setHeader(backend.header());
    store.leases().forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
    return response.build();
  }
}
