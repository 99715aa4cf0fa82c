package dev.ordinal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.local.Ports;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Channel;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code ordinal etcd import} from a real etcd. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("etcd")
class EtcdImportIT {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final long LEASE = 77;
  private static final long LEASE_WITHOUT_KEYS = 78;

  private RealEtcd etcd;
  private Path certificate;

  @TempDir Path data;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    CertificateSubject node = new CertificateSubject.Node(List.of("127.0.0.1"));
    var _ = CertificateFolder.open(folder).issue(node, Duration.ofDays(1));
    certificate = CertificateFolder.file(folder, node);
    etcd = new RealEtcd(folder, certificate);
    grant(LEASE);
    grant(LEASE_WITHOUT_KEYS);
    TxnRequest.Builder many = TxnRequest.newBuilder();
    for (int i = 0; i < 120; i++) {
      many.addSuccessBuilder().setRequestPut(pair("key/" + i, 10).setLease(i % 2 * LEASE));
    }
    var _ = kv(etcd.channel()).txn(many.build());
    // After many small values, so that the page that reaches them is too large.
    for (int i = 0; i < 13; i++) {
      put(etcd.channel(), pair("large/" + i, 1_400_000));
    }
    put(etcd.channel(), pair("key/1", 0));
    put(etcd.channel(), pair("", 1).setKey(ZERO));
    put(etcd.channel(), pair("", 1).setKey(ByteString.copyFrom(new byte[] {-1, -1})));
    delete("key/2");
  }

  @AfterAll
  void stop() {
    if (etcd != null) {
      etcd.close();
    }
  }

  private static KVGrpc.KVBlockingStub kv(Channel member) {
    return KVGrpc.newBlockingStub(member)
        .withWaitForReady()
        .withDeadlineAfter(Duration.ofMinutes(1));
  }

  private static LeaseGrpc.LeaseBlockingStub leases(Channel member) {
    return LeaseGrpc.newBlockingStub(member)
        .withWaitForReady()
        .withDeadlineAfter(Duration.ofMinutes(1));
  }

  private static PutRequest.Builder pair(String key, int bytes) {
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFromUtf8("v".repeat(bytes)));
  }

  private static long put(Channel member, PutRequest.Builder pair) {
    return kv(member).put(pair.build()).getHeader().getRevision();
  }

  private void delete(String key) {
    var request = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
    var _ = kv(etcd.channel()).deleteRange(request.build());
  }

  private void grant(long lease) {
    var request = LeaseGrantRequest.newBuilder().setID(lease).setTTL(3_600);
    var _ = leases(etcd.channel()).leaseGrant(request.build());
  }

  private static void revoke(Channel member, long lease) {
    var _ = leases(member).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
  }

  private static RangeResponse all(Channel member, boolean keysOnly) {
    return kv(member)
        .range(
            RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).setKeysOnly(keysOnly).build());
  }

  private Typed importFrom(String url, String... options) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Stream<String> words = Stream.of("import", url, "--data=" + data);
    int code =
        EtcdMain.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    return new Typed(code, out.toString(), err.toString());
  }

  @Test
  void theNewStoreHasEtcdsKeysVersionsAndLeasesAndContinuesAtItsRevision() {
    RangeResponse source = all(etcd.channel(), false);
    long revision = source.getHeader().getRevision();

    try (TestCluster store =
        TestCluster.startOn(
            data,
            2,
            TestCluster.withEtcd(),
            made ->
                assertThat(
                        importFrom(
                                etcd.url(), "--members=" + made.members(), "--cluster=" + made.id())
                            .endedWith(0))
                    .contains("imported 134 keys and 2 leases at revision " + revision)
                    .doesNotContain("warning"))) {
      Channel member = store.etcdChannel(store.aFollower());
      RangeResponse copy = all(member, false);
      assertThat(copy.getKvsList().equals(source.getKvsList())).as("the same keys").isTrue();
      assertThat(copy.getHeader().getRevision())
          .as("after the empty transaction that a watch can start at")
          .isEqualTo(revision + 1);
      var unused = LeaseTimeToLiveRequest.newBuilder().setID(LEASE_WITHOUT_KEYS).build();
      assertThat(leases(member).leaseTimeToLive(unused).getGrantedTTL()).isEqualTo(3_600);

      assertThat(put(member, pair("key/1", 1))).isEqualTo(revision + 2);
      revoke(member, LEASE);
      assertThat(all(member, true).getKvsList())
          .hasSize(134 - 59)
          .filteredOn(pair -> pair.getKey().toStringUtf8().equals("key/1"))
          .extracting(KeyValue::getVersion)
          .containsExactly(3L);
    }
  }

  @Test
  void aLeaseKeepsWhatRemainedOfIt() {
    var unused = LeaseTimeToLiveRequest.newBuilder().setID(LEASE_WITHOUT_KEYS).build();
    await().until(() -> leases(etcd.channel()).leaseTimeToLive(unused).getTTL() < 3_597);
    long left = leases(etcd.channel()).leaseTimeToLive(unused).getTTL();
    importFrom(etcd.url(), "--replicas=1").endedWith(0);

    Path node = data.resolve("node-1");
    StateOwner owner = Formatting.owner(DataDirectory.identify(node));
    try (var state = RocksStateStore.open(node.resolve("state"), owner, StateMemory.SMALL)) {
      LeaseHeader lease = Objects.requireNonNull(state.leaseHeader(LEASE_WITHOUT_KEYS));
      assertThat(lease.remainingMillis(0)).isBetween(60_001L, (left + 1) * 1000);
    }
  }

  @Test
  void itReadsOverTlsWithAClientCertificate() {
    try {
      assertThat(
              importFrom(etcd.tlsUrl(), "--tls-cert=" + certificate, "--replicas=1", "--json")
                  .json(0)
                  .get("keys")
                  .asLong())
          .isEqualTo(134);
      assertThat(importFrom(etcd.url(), "--tls-cert=" + certificate).endedWith(2))
          .contains("uses no TLS");
    } finally {
      System.clearProperty(TlsSettings.CERTIFICATE);
    }
  }

  @Test
  void aValueThatTheStoreCannotHoldEndsTheImportAndNoServerStartsOnTheRest() {
    put(etcd.channel(), pair("too-large", 2_000_000));
    try {
      assertThatThrownBy(() ->
              TestCluster.startOn(
                  data,
                  1,
                  made ->
                      assertThat(importFrom(etcd.url(), "--members=" + made.members()).endedWith(1))
                          .contains("the value of 'too-large' has 2000000 bytes")))
          .hasMessageContaining("has not finished");
    } finally {
      delete("too-large");
    }
  }

  @Test
  void aLeaseWithANegativeIdIsRefusedByName() {
    grant(-5);
    try {
      assertThat(importFrom(etcd.url()).endedWith(1)).contains("lease -5 has a negative ID");
    } finally {
      revoke(etcd.channel(), -5);
    }
  }

  @Test
  void aWrongAddressMakesNoDirectory() {
    assertThat(importFrom("http://a:1,http://b:2").endedWith(2)).contains("one etcd member");
    assertThat(importFrom("127.0.0.1:" + Ports.free(1).getFirst(), "--timeout=1").endedWith(3))
        .contains("etcd at 127.0.0.1");
    assertThat(data).isEmptyDirectory();
  }
}
