package dev.ordinal.server.etcd;

import static dev.ordinal.server.etcd.Etcd.op;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The limits of etcd's API that take much data or real time to reach. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("etcd")
class EtcdLimitsIT {
  private TestCluster cluster;
  private ManagedChannel etcd;

  @BeforeAll
  void start(@TempDir Path dir) {
    cluster = TestCluster.start(dir, 1, TestCluster.withEtcd());
    etcd = cluster.etcdChannel(1);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aRangeOfMoreThanOnePageIsReadWholeButNotDeletedAtOnce() {
    Etcd.fill(etcd, "many", 4_200);
    RangeRequest.Builder all = Etcd.under("many");
    TxnRequest putAndList =
        TxnRequest.newBuilder()
            .addSuccess(op(Etcd.putOf("many/04150x", "new")))
            .addSuccess(RequestOp.newBuilder().setRequestRange(all))
            .build();

    RangeResponse listed = Etcd.kv(etcd).txn(putAndList).getResponses(1).getResponseRange();

    assertThat(listed.getKvsList()).hasSize(4_201);
    assertThat(listed.getKvsList()).isEqualTo(Etcd.kv(etcd).range(all.build()).getKvsList());
    var delete =
        DeleteRangeRequest.newBuilder().setKey(all.getKey()).setRangeEnd(all.getRangeEnd());
    assertThatThrownBy(() -> Etcd.kv(etcd).deleteRange(delete.build()))
        .hasMessageContainingAll("INVALID_ARGUMENT", "at most 4096 keys");
  }

  @Test
  void anAnswerOverTheLimitIsRefusedAndItsPagesAreNot() {
    String large = "x".repeat(1_400_000);
    IntStream.range(0, 14).forEach(i -> Etcd.put(etcd, "large/" + i, large));

    assertThatThrownBy(() -> Etcd.kv(etcd).range(Etcd.under("large").build()))
        .hasMessageContainingAll("RESOURCE_EXHAUSTED", "exceeds 18 MiB", "pages");
    RangeRequest page = Etcd.under("large").setLimit(13).build();
    assertThat(Stream.generate(() -> KVGrpc.newFutureStub(etcd).range(page)).limit(4).toList())
        .allSatisfy(each -> assertThat(each.get().getKvsCount()).isEqualTo(13));
    assertThat(Etcd.kv(etcd).range(Etcd.under("large").setKeysOnly(true).build()).getKvsCount())
        .isEqualTo(14);
  }

  @Test
  void aKeyEndsWithItsLease() {
    var shortest = Etcd.leases(etcd).leaseGrant(LeaseGrantRequest.getDefaultInstance());
    var _ = Etcd.kv(etcd).put(Etcd.putOf("fleeting", "v").setLease(shortest.getID()).build());

    assertThat(shortest.getTTL()).isEqualTo(2);
    await().until(() -> Etcd.get(etcd, "fleeting").getCount() == 0);
  }
}
