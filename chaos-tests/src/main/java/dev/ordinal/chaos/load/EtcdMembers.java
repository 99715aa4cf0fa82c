package dev.ordinal.chaos.load;

import dev.ordinal.simulation.conditions.Chance;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Connections to etcd's API on each replica. Calls ask to fail where there is no leader. */
final class EtcdMembers implements AutoCloseable {
  /** The errors that a fault may cause. Any other one is a bug, of the store or of the load. */
  private static final Set<Status.Code> OF_FAULTS =
      EnumSet.of(
          Status.Code.UNAVAILABLE,
          Status.Code.DEADLINE_EXCEEDED,
          Status.Code.RESOURCE_EXHAUSTED,
          Status.Code.CANCELLED,
          Status.Code.INTERNAL,
          Status.Code.UNKNOWN);

  private final List<ManagedChannel> channels;

  EtcdMembers(List<String> endpoints) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    channels =
        endpoints.stream()
            .map(endpoint ->
                NettyChannelBuilder.forTarget("dns:///" + endpoint)
                    .usePlaintext()
                    .proxyDetector(_ -> null)
                    .disableRetry()
                    .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .build())
            .toList();
  }

  /** Any replica, whether it leads or not. One that was down is dialled again at once. */
  Channel any(Chance chance) {
    ManagedChannel channel = chance.pick(channels);
    channel.resetConnectBackoff();
    return channel;
  }

  /** Throws {@code failure} unless a fault can explain it. */
  static void requireFault(StatusRuntimeException failure) {
    if (!OF_FAULTS.contains(failure.getStatus().getCode())) {
      throw failure;
    }
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
