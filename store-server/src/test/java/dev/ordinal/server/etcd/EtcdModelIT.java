package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseLeasesRequest;
import dev.ordinal.proto.etcd.LeaseLeasesResponse;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LeaseStatus;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveResponse;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Seeded random requests get the answers of {@link EtcdModel}. {@code -Detcd.requests=N} and {@code
 * -Detcd.seed=N} change the run. {@code -Detcd.endpoint=HOST:PORT} sends them to a real etcd
 * instead, which must be new.
 */
@Tag("etcd")
class EtcdModelIT {
  private static final int REQUESTS = Integer.getInteger("etcd.requests", 400);
  private static final long SEED = Long.getLong("etcd.seed", 1);

  @TempDir private Path dir;

  @Test
  void everyReplicaAnswersAsTheModelDoes() {
    String endpoint = System.getProperty("etcd.endpoint");
    if (endpoint != null) {
      ManagedChannel etcd = NettyChannelBuilder.forTarget(endpoint).usePlaintext().build();
      try {
        compare(List.of(etcd), REQUESTS, List::of);
      } finally {
        etcd.shutdownNow();
      }
      return;
    }
    try (TestCluster cluster = TestCluster.start(dir, 3, TestCluster.withEtcd())) {
      compare(Stream.of(1, 2, 3).map(cluster::etcdChannel).toList(), REQUESTS, List::of);
    }
  }

  @Test
  void answersThatAreSentInPiecesAreTheSame() {
    try (TestCluster cluster = TestCluster.start(dir, 1, TestCluster.withEtcd())) {
      compare(List.of(cluster.etcdChannel(1)), REQUESTS / 2, EtcdModelIT::afterLongReads);
    }
  }

  /** Puts a KV request into a transaction whose answer is too long to be held. */
  private static List<Message> afterLongReads(Message request) {
    RequestOp.Builder op = RequestOp.newBuilder();
    switch (request) {
      case RangeRequest range -> op.setRequestRange(range);
      case PutRequest put -> op.setRequestPut(put);
      case DeleteRangeRequest delete -> op.setRequestDeleteRange(delete);
      case TxnRequest txn -> op.setRequestTxn(txn);
      default -> {
        return List.of(request);
      }
    }
    PutRequest ballast = Etcd.putOf("ballast", "x".repeat(128 << 10)).build();
    RequestOp read =
        RequestOp.newBuilder()
            .setRequestRange(RangeRequest.newBuilder().setKey(ballast.getKey()))
            .build();
    return List.of(
        ballast,
        TxnRequest.newBuilder()
            .addAllSuccess(Collections.nCopies(16, read))
            .addSuccess(op)
            .build());
  }

  private static void compare(
      List<ManagedChannel> members, int count, Function<Message, List<Message>> expand) {
    EtcdModel model = new EtcdModel();
    RandomRequests requests = new RandomRequests(SEED);
    assertThat(Etcd.get(members.getFirst(), "any").getHeader().getRevision())
        .as("the revision of a new store")
        .isEqualTo(1);
    for (int i = 0; i < count; i++) {
      Channel member = members.get(i % members.size());
      for (Message request : expand.apply(requests.next(model.revision()))) {
        Object expected = outcome(() -> model.apply(request));
        assertThat(outcome(() -> withRevisionOnly(send(member, request))))
            .as("request %d of .ci/check EtcdModelIT -Detcd.seed=%d:%n%s", i, SEED, request)
            .isEqualTo(expected);
      }
    }
  }

  private static Object outcome(Supplier<Message> call) {
    try {
      return call.get();
    } catch (StatusRuntimeException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static Message send(Channel member, Message request) {
    KVGrpc.KVBlockingStub kv = Etcd.kv(member);
    LeaseGrpc.LeaseBlockingStub leases = Etcd.leases(member);
    return switch (request) {
      case RangeRequest range -> kv.range(range);
      case PutRequest put -> kv.put(put);
      case DeleteRangeRequest delete -> kv.deleteRange(delete);
      case TxnRequest txn -> kv.txn(txn);
      case CompactionRequest compact -> kv.compact(compact);
      case LeaseGrantRequest grant -> leases.leaseGrant(grant);
      case LeaseRevokeRequest revoke -> leases.leaseRevoke(revoke);
      case LeaseTimeToLiveRequest asked -> normalized(leases.leaseTimeToLive(asked));
      case LeaseLeasesRequest all -> normalized(leases.leaseLeases(all));
      default -> throw new IllegalArgumentException("not sent: " + request);
    };
  }

  private static Message normalized(LeaseTimeToLiveResponse response) {
    return response.toBuilder()
        .setTTL(Math.min(1, response.getTTL()))
        .clearKeys()
        .addAllKeys(
            response.getKeysList().stream()
                .sorted(ByteString.unsignedLexicographicalComparator())
                .toList())
        .build();
  }

  private static Message normalized(LeaseLeasesResponse response) {
    return response.toBuilder()
        .clearLeases()
        .addAllLeases(
            response.getLeasesList().stream()
                .sorted(Comparator.comparingLong(LeaseStatus::getID))
                .toList())
        .build();
  }

  private static Message withRevisionOnly(Message response) {
    var field = response.getDescriptorForType().findFieldByName("header");
    long revision = ((ResponseHeader) response.getField(field)).getRevision();
    return response.toBuilder()
        .setField(field, ResponseHeader.newBuilder().setRevision(revision).build())
        .build();
  }
}
