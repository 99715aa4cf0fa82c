package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.server.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JsonGatewayTest {
  private TestCluster cluster;
  private RawHttp http;

  @BeforeAll
  void start(@TempDir Path dir) {
    cluster = TestCluster.start(dir, 1, TestCluster.withEtcd());
  }

  @BeforeEach
  void connect() throws IOException {
    http = another();
  }

  private RawHttp another() throws IOException {
    return new RawHttp(SocketFactory.getDefault(), cluster.server(1).etcdAddress());
  }

  @AfterEach
  void disconnect() throws IOException {
    http.close();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void bytesAreBase64AndNumbersAreStrings() throws IOException {
    long revision = Etcd.put(cluster.etcdChannel(1), "a", "1");
    String txn =
        """
        {"compare": [{"key": "YQ==", "target": "VERSION", "version": 1}], "unknown": "}",
         "success": [{"requestRange": {"key": "YQ=="}}]}
        """;

    assertThat(http.post("/v3beta/kv/txn", txn))
        .startsWith("200 {\"header\":{\"cluster_id\":\"")
        .contains("\"succeeded\":true,\"responses\":[{\"response_range\":")
        .contains(
            "{\"key\":\"YQ==\",\"create_revision\":\"%d\",\"mod_revision\":\"%d\",\"version\":\"1\""
                .formatted(revision, revision));
  }

  @Test
  void aLargeValueGoesInAndOut() throws IOException {
    String value = "QUJD".repeat(500_000);

    assertThat(http.post("/v3/kv/put", "{\"key\":\"Yg==\",\"value\":\"%s\"}".formatted(value)))
        .startsWith("200");
    assertThat(http.post("/v3/kv/range", "{\"key\":\"Yg==\"}").contains(value)).isTrue();
  }

  @Test
  void anErrorHasAllThreeFields() throws IOException {
    assertThat(http.post("/v3/kv/put", ""))
        .isEqualTo(
            "400 {\"error\":\"etcdserver: key is not provided\",\"code\":3,"
                + "\"message\":\"etcdserver: key is not provided\"}");
    assertThat(http.post("/v3/kv/put", "{\"key\":")).startsWith("400").contains("PutRequest");
    assertThat(http.post("/v3/kv/put", "{}{}")).startsWith("400").contains("one JSON object");
    assertThat(http.post("/v3/kv/put%zz", "{}")).startsWith("400");
    assertThat(http.post("/v3/kv/txn", "{\"success\":[" + "{},".repeat(500_000) + "{}]}"))
        .contains("too many operations");
    assertThat(http.post("/v3/kv/txn", "{\"a\":".repeat(20_000) + "1" + "}".repeat(20_000)))
        .startsWith("400");
    assertThat(http.post("/v3/auth/user/add", "{}")).startsWith("501").contains("passwords");
    assertThat(http.post("/v3/auth/authenticate", "{}")).startsWith("400").contains("\"code\":9");
    assertThat(http.post("/v2/keys", "{}")).startsWith("404");
  }

  @Test
  void aMisspelledEnumValueIsRefused() throws IOException {
    String compare = "{\"compare\": [{\"key\": \"YQ==\", \"target\": \"value\"}]}";

    assertThat(http.post("/v3/kv/txn", compare))
        .startsWith("400")
        .contains("target must be one of [VERSION, CREATE, MOD, VALUE, LEASE], not 'value'");
    assertThat(http.post("/v3/kv/txn", "{\"success\": [{\"requestTxn\": %s}]}".formatted(compare)))
        .startsWith("400");
    assertThat(http.post("/v3/watch", "{\"create_request\": {\"filters\": [\"noput\"]}}"))
        .startsWith("400");
  }

  @Test
  void aStreamIsOneLineForEachMessage() throws IOException {
    assertThat(http.post("/v3/lease/grant", "{\"TTL\": 90, \"ID\": \"7\"}"))
        .endsWith("\"ID\":\"7\",\"TTL\":\"90\"}");

    assertThat(http.post("/v3/lease/keepalive", "{\"ID\":7}\n{\"ID\":8}")).isEqualTo("200 ");

    assertThat(http.chunk()).startsWith("{\"result\":").endsWith("\"ID\":\"7\",\"TTL\":\"90\"}}\n");
    assertThat(http.chunk()).endsWith("\"ID\":\"8\"}}\n");
    assertThat(http.chunk()).isEmpty();
  }

  /** Python's etcd3gw parses each chunk by itself. The second size is sent in pieces. */
  @ParameterizedTest
  @ValueSource(ints = {50_000, 600_000})
  void aLongMessageOfAWatchIsOneChunk(int valueBytes) throws IOException {
    assertThat(
            http.post(
                "/v3/watch", "{\"create_request\":{\"key\":\"dy8=\",\"range_end\":\"dzA=\"}}"))
        .isEqualTo("200 ");
    assertThat(http.chunk()).contains("\"created\":true");
    String value = "v".repeat(valueBytes);
    TxnRequest both =
        TxnRequest.newBuilder()
            .addSuccess(Etcd.op(Etcd.putOf("w/1", value)))
            .addSuccess(Etcd.op(Etcd.putOf("w/2", value)))
            .build();

    var _ = Etcd.kv(cluster.etcdChannel(1)).txn(both);

    String line = http.chunk();
    WatchResponse.Builder message = WatchResponse.newBuilder();
    JsonFormat.parser().merge(line.substring("{\"result\":".length(), line.length() - 2), message);
    assertThat(message.getEventsList())
        .extracting(event -> event.getKv().getValue().size())
        .containsExactly(valueBytes, valueBytes);
    Etcd.put(cluster.etcdChannel(1), "w/3", "");
    assertThat(http.chunk()).contains("dy8z").endsWith("}\n");
  }

  @Test
  void aClosedConnectionCancelsItsCall() throws IOException {
    RangeRequest contenders = Etcd.under("l").build();
    assertThat(http.post("/v3/lock/lock", "{\"name\":\"bA==\"}")).startsWith("200");

    try (RawHttp waiter = another()) {
      waiter.send("POST /v3/lock/lock", "{\"name\":\"bA==\"}");
      await().until(() -> Etcd.kv(cluster.etcdChannel(1)).range(contenders).getCount() == 2);
    }

    await().until(() -> Etcd.kv(cluster.etcdChannel(1)).range(contenders).getCount() == 1);
  }

  @Test
  void pipelinedProbesAreAnsweredInOrder() throws IOException {
    for (String path : List.of("/health", "/version", "/readyz", "/v3/kv/range")) {
      http.send("GET " + path, "");
    }

    assertThat(http.response()).isEqualTo("200 {\"health\":\"true\",\"reason\":\"\"}");
    assertThat(http.response())
        .isEqualTo("200 {\"etcdserver\":\"3.5.26\",\"etcdcluster\":\"3.5.0\"}");
    assertThat(http.response()).isEqualTo("200 ok\n");
    assertThat(http.response()).startsWith("405");
  }

  @Test
  void aWebPageCanNeitherWriteNorRead() throws IOException {
    String put = "{\"key\":\"d2Vi\"}";

    assertThat(http.post("/v3/kv/put", put, "Host: 127.0.0.1", "Origin: http://example.test"))
        .startsWith("403");
    assertThat(http.post("/v3/kv/put", put, "Host: localhost.example.test:2379")).startsWith("403");
    assertThat(http.post("/v3/kv/range", put, "Host: [::1]:2379"))
        .startsWith("200")
        .doesNotContain("kvs");
  }
}
