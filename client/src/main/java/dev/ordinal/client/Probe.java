package dev.ordinal.client;

import dev.ordinal.proto.store.v1.Latest;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Set;

/**
 * Stands in for a heartbeat. Replicas up to 0.8.0 send none, and do not know that they are stalled.
 * A linearizable read on the stream's connection shows that such a replica has a leader, and
 * applies its commits.
 */
final class Probe extends ClientCall.Listener<ReadReply> {
  /** Any other error, such as a denial, says nothing against the replica. */
  private static final Set<Status.Code> FAILED =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED);

  private final Runnable onAlive;

  private Probe(Runnable onAlive) {
    this.onAlive = onAlive;
  }

  /** With {@code allowsStale}, the replica only has to answer. */
  static void send(Channel channel, CallOptions options, boolean allowsStale, Runnable onAlive) {
    ReadRequest.Builder read =
        ReadRequest.newBuilder().addAllKeys(RowCodec.bytes(List.of(StoreSnapshot.PROBE)));
    if (allowsStale) {
      read.setLatest(Latest.getDefaultInstance());
    } else {
      read.setLinearizable(Linearizable.getDefaultInstance());
    }
    ClientCall<ReadRequest, ReadReply> call = channel.newCall(StoreGrpc.getReadMethod(), options);
    call.start(new Probe(onAlive), new Metadata());
    call.request(2);
    call.sendMessage(read.build());
    call.halfClose();
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    if (!FAILED.contains(status.getCode())) {
      onAlive.run();
    }
  }
}
