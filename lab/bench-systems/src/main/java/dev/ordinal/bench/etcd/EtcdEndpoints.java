package dev.ordinal.bench.etcd;

import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.process.NodeTarget;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.proto.etcd.MaintenanceGrpc;
import dev.ordinal.proto.etcd.StatusRequest;
import dev.ordinal.proto.etcd.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The ports of loopback at which the replicas of one cluster serve etcd's API. */
final class EtcdEndpoints {
  private static final int STATUS_SECONDS_MAX = 2;

  private final List<Integer> ports;
  private final NodeTarget choice;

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
        StatusResponse status =
            MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(STATUS_SECONDS_MAX, TimeUnit.SECONDS)
                .status(StatusRequest.getDefaultInstance());
        if (status.getLeader() == status.getHeader().getMemberId()) {
          return node;
        }
      } catch (StatusRuntimeException notYet) {
        return 0;
      } finally {
        channel.shutdownNow();
      }
    }
    return 0;
  }

  Driver connect(BenchRow workload) {
    return new EtcdDriver(channel(choice.next(workload, this::leader)));
  }

  PlacementStore connectScheduler(BenchRow row) {
    return new EtcdPlacements(channel(choice.next(row, this::leader)));
  }

  private ManagedChannel channel(int node) {
    return NettyChannelBuilder.forAddress("127.0.0.1", ports.get(node - 1))
        .usePlaintext()
        .directExecutor()
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }
}
