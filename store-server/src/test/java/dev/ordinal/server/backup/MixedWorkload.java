package dev.ordinal.server.backup;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.put;

import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.store.v1.ChangeRetentionRequest;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import io.grpc.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Changes everything that a backup holds. No lease expires while a test runs. */
final class MixedWorkload {
  static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  private final Channel leader;
  private final Random random;
  private final List<Long> leases = new ArrayList<>();
  private int steps;

  MixedWorkload(Channel leader, long seed) {
    this.leader = leader;
    this.random = new Random(seed);
    Operation.Builder counter = Operation.newBuilder().setKey(bytes("counter"));
    counter.getCreateCounterBuilder().setInitial(0).setLow(-100_000).setHigh(100_000);
    commit(counter.build(), Requests.createPool("pool", "cpu=1000000"));
    grant(1);
  }

  /** Takes at most one order ID. Every kind of change comes once in 12 steps. */
  void step() {
    Operation.Builder operation = put("key/" + random.nextInt(20), "step " + steps).toBuilder();
    long lease = leases.get(random.nextInt(leases.size()));
    switch (steps++ % 12) {
      case 0 -> grant(steps + 1);
      case 1 -> operation.getPutBuilder().setLease(lease);
      case 2 -> operation.getPutBuilder().setTtlMillis(HOUR_MILLIS + steps);
      case 3 -> operation.setKey(bytes("counter")).getClaimBuilder().setLease(lease).setDelta(-7);
      case 4 -> operation.setKey(bytes("counter")).getAddBuilder().setDelta(random.nextInt(1, 9));
      case 5 -> operation.getDeleteBuilder();
      case 6 -> configure();
      case 7 -> operation.getPutBuilder().setValue(bytes("x".repeat(20_000 + steps)));
      case 8 -> regrantOrRevoke(lease);
      case 9 -> addRule();
      case 10 -> operation.setKey(bytes("key/18")).getDeleteRangeBuilder().setEnd(bytes("key/3"));
      default ->
          operation.mergeFrom(
              Requests.allocate(operation.getKey().toStringUtf8(), "cpu=" + steps, "pool"));
    }
    if (!List.of(0, 6, 8, 9).contains((steps - 1) % 12)) {
      commit(operation.build());
    }
  }

  void commit(Operation... operations) {
    var _ =
        StoreGrpc.newBlockingStub(leader).commit(Requests.commit(Requests.transaction(operations)));
  }

  void grant(long lease) {
    var request = LeaseGrantRequest.newBuilder().setLease(lease).setTtlMillis(HOUR_MILLIS + steps);
    var _ = LeaseGrpc.newBlockingStub(leader).grant(request.build());
    if (!leases.contains(lease)) {
      leases.add(lease);
    }
  }

  private void regrantOrRevoke(long lease) {
    if (lease == 1 || random.nextBoolean()) {
      grant(lease);
    } else {
      leases.remove(Long.valueOf(lease));
      var request = LeaseRevokeRequest.newBuilder().setLease(lease);
      var _ = LeaseGrpc.newBlockingStub(leader).revoke(request.build());
    }
  }

  private void configure() {
    ChangeRetentionRequest.Builder change = ChangeRetentionRequest.newBuilder();
    if (random.nextBoolean()) {
      change.getSetQuotaBuilder().setBytes((1L << 30) + steps);
    } else {
      change.getChangeBuilder().getPolicyBuilder().setOrdersMax(100_000 + steps);
    }
    var _ = RetentionGrpc.newBlockingStub(leader).change(change.build());
  }

  private void addRule() {
    AccessRule rule = AccessChanges.grant("role-" + steps, Right.READ, "key/");
    long _ = AccessChanges.add(leader, List.of(rule));
  }
}
