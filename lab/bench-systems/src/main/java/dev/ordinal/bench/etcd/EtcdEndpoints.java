package dev.ordinal.bench.etcd;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.process.NodeTarget;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.MaintenanceGrpc;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.StatusRequest;
import dev.ordinal.proto.etcd.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The ports of loopback at which the replicas of one cluster serve etcd's API. */
final class EtcdEndpoints {
  private static final int STATUS_SECONDS_MAX = 2;
  private static final int CALL_MINUTES_MAX = 10;

  private final List<Integer> ports;
  private final NodeTarget choice;
  private long compacted;

  /** Many schedulers connect in a row, and asking for the leader takes a connection too. */
  private final Supplier<Integer> recentLeader =
      Suppliers.memoizeWithExpiration(this::leader, Duration.ofSeconds(1));

  /** {@code ports} are in order of nodes. */
  EtcdEndpoints(List<Integer> ports) {
    this.ports = List.copyOf(ports);
    this.choice = new NodeTarget(ports.size());
  }

  /** The number of the replica that leads, from 1 up; 0 if none is known to. */
  int leader() {
    for (int node = 1; node <= ports.size(); node++) {
      ManagedChannel channel = channel(node);
      try {
        if (leads(channel)) {
          return node;
        }
      } finally {
        channel.shutdownNow();
      }
    }
    return 0;
  }

  /** Whether the member answers, and says that it leads. */
  static boolean leads(ManagedChannel member) {
    try {
      StatusResponse status =
          MaintenanceGrpc.newBlockingStub(member)
              .withDeadlineAfter(STATUS_SECONDS_MAX, TimeUnit.SECONDS)
              .status(StatusRequest.getDefaultInstance());
      return status.getLeader() == status.getHeader().getMemberId();
    } catch (StatusRuntimeException notYet) {
      return false;
    }
  }

  Driver connect(BenchRow workload) {
    return new EtcdDriver(channel(choice.next(workload, this::leader)));
  }

  PlacementStore connectScheduler(BenchRow row, Map<String, String> variant) {
    return new EtcdPlacements(
        channel(choice.next(row, recentLeader::get)), EtcdVariant.of(variant));
  }

  /** The present revision of the store. */
  long revision() {
    RangeRequest any = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("any")).build();
    return call(store -> store.range(any)).getHeader().getRevision();
  }

  /** Drops the versions before {@code revision}, and waits until the leader has deleted them. */
  synchronized void compact(long revision) {
    if (revision > compacted) {
      compacted = revision;
      var _ =
          call(store ->
              store.compact(
                  CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build()));
    }
  }

  private <T> T call(Function<KVGrpc.KVBlockingStub, T> request) {
    ManagedChannel channel = channel(Math.max(1, recentLeader.get()));
    try {
      return request.apply(
          KVGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_MINUTES_MAX, TimeUnit.MINUTES));
    } finally {
      channel.shutdownNow();
    }
  }

  private ManagedChannel channel(int node) {
    return NettyChannelBuilder.forAddress("127.0.0.1", ports.get(node - 1))
        .usePlaintext()
        .directExecutor()
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }
}
