package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.google.protobuf.TextFormat;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the cases that all clients share. client/conformance/README.md describes them. */
class ConformanceTest {

  static Stream<Named<JsonNode>> commits() {
    return cases("commits.json");
  }

  static Stream<Named<JsonNode>> transactions() {
    return cases("transactions.json");
  }

  static Stream<Named<JsonNode>> reads() {
    return cases("reads.json");
  }

  static Stream<Named<JsonNode>> rows() {
    return cases("rows.json");
  }

  static Stream<Named<JsonNode>> pools() {
    return cases("pools.json");
  }

  @ParameterizedTest
  @MethodSource("commits")
  void commitsConform(JsonNode sample) {
    Transaction delete = Transaction.blind().delete(Key.of("k")).build();
    try (ConformanceReplica replica = new ConformanceReplica(texts(sample, "replies"));
        OrdinalClient client = connect(replica)) {
      for (String verdict : texts(sample, "verdicts")) {
        assertThat(verdictOf(client.commit(delete))).isEqualTo(verdict);
      }
      assertThat(replica.numbers()).isEqualTo(texts(sample, "sent"));
    }
  }

  @ParameterizedTest
  @MethodSource("transactions")
  void transactionsConform(JsonNode sample) throws Exception {
    byte[] bytes = SampleTransactions.build(sample).toBytes();
    String sent = dev.ordinal.proto.store.v1.Transaction.parseFrom(bytes).toString();
    assertThat(parse(sent.replace("blind: true", "")))
        .isEqualTo(parse(String.join("\n", texts(sample, "sent"))));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void rowsConform(JsonNode sample) {
    try (ConformanceReplica replica = new ConformanceReplica(List.of());
        OrdinalClient client = connect(replica)) {
      Row row = client.snapshot().get(Key.of(sample.path("key").asString())).orElseThrow();
      assertThat(row.lease().orElse(0)).isEqualTo(sample.path("lease").asLong(0));
      assertThat(row.deadline().map(Instant::toEpochMilli))
          .isEqualTo(sample.optional("deadlineMillis").map(JsonNode::asLong));
    }
  }

  @ParameterizedTest
  @MethodSource("reads")
  void readsConform(JsonNode sample) throws Exception {
    try (ConformanceReplica replica = new ConformanceReplica(List.of());
        OrdinalClient client = connect(replica)) {
      if (!sample.has("sent")) {
        assertThatIllegalStateException()
            .isThrownBy(() -> client.transact(view -> SampleTransactions.run(sample, view)))
            .withMessageContaining("read it first");
        assertThat(replica.transactions()).isEmpty();
        return;
      }
      if (sample.has("snapshot")) {
        client.commit(SampleTransactions.build(sample, client.snapshot())).orThrow();
      } else {
        client.transact(view -> SampleTransactions.run(sample, view)).orThrow();
      }
      var sent = replica.transactions().get(0).toBuilder();
      assertThat(sent.clearSession().clearSequence().clearAcknowledgedThrough().build())
          .isEqualTo(parse(String.join("\n", texts(sample, "sent"))));
    }
  }

  @ParameterizedTest
  @MethodSource("pools")
  void poolsConform(JsonNode sample) throws Exception {
    try (ConformanceReplica replica = new ConformanceReplica(texts(sample, "replies"));
        OrdinalClient client = connect(replica);
        PoolWatch watch = client.watchPools(List.of())) {
      OrderId order = new OrderId(sample.path("order").asLong());
      PoolWatch.View view = watch.awaitOrder(order).get();
      assertThat(view.pools().entrySet())
          .map(each -> each.getKey().text() + " " + describe(each.getValue()))
          .isEqualTo(texts(sample, "pools"));
    }
  }

  private static OrdinalClient connect(ConformanceReplica replica) {
    return Patient.connect(List.of(replica.address()));
  }

  private static String verdictOf(Outcome outcome) {
    if (outcome instanceof Outcome.Committed) {
      return "committed";
    }
    if (outcome instanceof Outcome.Refused) {
      return "refused";
    }
    return outcome instanceof Outcome.Unknown ? "unknown" : "failed";
  }

  private static String describe(Pool pool) {
    StringBuilder text = new StringBuilder();
    for (String name : pool.dimensions()) {
      text.append(name + "=" + pool.used().get(name) + "/" + pool.capacity().get(name) + " ");
    }
    text.append("allocations=" + pool.allocations());
    pool.reserved().toMap().forEach((name, part) -> text.append(" reserved:" + name + ":" + part));
    pool.labels().forEach((name, value) -> text.append(" label:" + name + ":" + value));
    return text + (pool.isName() ? " exclusive" : "") + (pool.isClosed() ? " closed" : "");
  }

  private static dev.ordinal.proto.store.v1.Transaction parse(String text) throws Exception {
    return TextFormat.parse(text, dev.ordinal.proto.store.v1.Transaction.class);
  }

  static List<String> texts(JsonNode sample, String field) {
    return sample.path(field).valueStream().map(JsonNode::asString).toList();
  }

  static Stream<Named<JsonNode>> cases(String file) {
    return new JsonMapper()
        .readTree(Path.of("conformance", file))
        .valueStream()
        .map(each -> Named.of(each.path("name").asString(), each));
  }
}
