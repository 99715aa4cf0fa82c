package dev.ordinal.client;

import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseListRequest;
import dev.ordinal.proto.store.v1.LeaseTimeToLiveReply;
import dev.ordinal.proto.store.v1.LeaseTimeToLiveRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Implements {@link LeaseDirectory}. It asks the leader, which alone knows of renewals. */
final class StoreLeaseDirectory implements LeaseDirectory {
  private final Calls calls;

  StoreLeaseDirectory(Calls calls) {
    this.calls = calls;
  }

  @Override
  public List<Long> ids() {
    return calls
        .ask(LeaseGrpc.getListMethod(), LeaseListRequest.getDefaultInstance(), Calls.Route.LEADER)
        .getLeasesList();
  }

  @Override
  public Optional<LeaseInfo> describe(long id) {
    LeaseTimeToLiveRequest request =
        LeaseTimeToLiveRequest.newBuilder().setLease(id).setKeys(true).build();
    try {
      return Optional.of(
          info(id, calls.ask(LeaseGrpc.getTimeToLiveMethod(), request, Calls.Route.LEADER)));
    } catch (OrdinalException e) {
      // The request is always well-formed, so this is the store's NOT_FOUND.
      if (e.kind() == OrdinalException.Kind.INVALID) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static LeaseInfo info(long id, LeaseTimeToLiveReply reply) {
    return new LeaseInfo(
        id,
        Duration.ofMillis(reply.getTtlMillis()),
        Duration.ofMillis(reply.getRemainingMillis()),
        reply.getKeysList().stream().map(key -> Key.of(key.toByteArray())).toList(),
        reply.getClaimsList().stream()
            .map(claim ->
                new LeaseInfo.Claim(Key.of(claim.getKey().toByteArray()), claim.getAmount()))
            .toList());
  }
}
