package dev.ordinal.server.rpc.lease;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.proto.store.v1.LeaseGrantReply;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseListReply;
import dev.ordinal.proto.store.v1.LeaseRevokeReply;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.LeaseTimeToLiveReply;
import dev.ordinal.proto.store.v1.LeaseTimeToLiveRequest;
import dev.ordinal.proto.store.v1.RevokeLease;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.LeaseAccess;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.outbound.TrafficClass;
import dev.ordinal.server.rpc.call.RpcCall;
import dev.ordinal.server.rpc.read.PageReader;
import java.util.List;

/** The service {@code ordinal.store.v1.Lease}. */
public final class LeaseService {
  private final Journal journal;
  private final Authorizer access;
  private final LeaseAccess leases;

  public LeaseService(Journal journal, Authorizer access) {
    this.journal = journal;
    this.access = access;
    this.leases = new LeaseAccess(journal, access);
  }

  public void grant(LeaseGrantRequest request, RpcCall<LeaseGrantReply> call) {
    Command.Builder grant = Command.newBuilder();
    grant.getGrantLeaseBuilder().setLease(request.getLease()).setTtlMillis(request.getTtlMillis());
    LeaseAccess.Grant allowed = leases.authorizeGrant(call.caller(), request.getLease());
    call.propose(
        allowed.claim() == null ? List.of(grant) : List.of(grant, allowed.claim()),
        allowed.amounts(),
        outcome -> {
          var granted = call.expect(Outcome.LeaseGranted.class, outcome);
          return LeaseGrantReply.newBuilder()
              .setLease(granted.lease())
              .setTtlMillis(granted.ttlMillis())
              .setHistory(call.history())
              .build();
        });
  }

  public void revoke(LeaseRevokeRequest request, RpcCall<LeaseRevokeReply> call) {
    access.requireLeases(call.caller(), List.of(request.getLease()));
    RevokeLease revoke = RevokeLease.newBuilder().setLease(request.getLease()).build();
    call.propose(
        List.of(Command.newBuilder().setRevokeLease(revoke)),
        outcome -> {
          long order = call.expect(Outcome.LeaseRevoked.class, outcome).order();
          return LeaseRevokeReply.newBuilder().setOrder(order).build();
        });
  }

  public void timeToLive(LeaseTimeToLiveRequest request, RpcCall<LeaseTimeToLiveReply> call) {
    call.answerLinearizably(TrafficClass.PAGE, _ -> describe(request, call));
  }

  private LeaseTimeToLiveReply describe(LeaseTimeToLiveRequest request, RpcCall<?> call) {
    long clock = journal.head().clock().millis();
    LeaseImage lease = leases.find(call.caller(), request.getLease());
    if (lease == null) {
      throw Errors.leaseUnknown(request.getLease());
    }
    return describe(request, lease, clock);
  }

  /** The state of a lease when the replicated clock shows {@code clock}. */
  public static LeaseTimeToLiveReply describe(
      LeaseTimeToLiveRequest request, LeaseImage lease, long clock) {
    List<Key> keys = lease.keys();
    LeaseTimeToLiveReply.Builder reply =
        LeaseTimeToLiveReply.newBuilder()
            .setTtlMillis(lease.header().ttlMillis())
            .setRemainingMillis(lease.header().remainingMillis(clock))
            .setKeyCount(keys.size());
    if (request.getKeys()) {
      keys.forEach(key -> reply.addKeys(PageReader.bytes(key)));
      for (var claim : lease.claims().entrySet()) {
        reply
            .addClaimsBuilder()
            .setKey(PageReader.bytes(claim.getKey()))
            .setAmount(claim.getValue());
      }
    }
    return reply.build();
  }

  public void list(RpcCall<LeaseListReply> call) {
    call.answerLinearizably(TrafficClass.PAGE, _ -> granted());
  }

  private LeaseListReply granted() {
    return LeaseListReply.newBuilder().addAllLeases(leases.granted()).build();
  }
}
