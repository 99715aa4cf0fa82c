package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.Lock;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.Channel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A running client outlives the key that signed its first token. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyRotationTest {
  private static final Key KEY = Key.of("k");

  private final TokenMint lasting = new TokenMint("lasting");
  private TestCluster cluster;
  private Channel admin;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    AccessChanges.add(cluster.channel(1), List.of(lasting.rule()));
    admin = lasting.as("alice", cluster.channel(1));
    AccessChanges.add(admin, AccessChanges.administeredBy("alice"));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private static void writeToken(Path file, TokenMint mint) throws IOException {
    Files.writeString(file, mint.token(TokenMint.claims("alice", Duration.ofHours(1))));
  }

  @Test
  void subscriptionsCommitsAndLocksGoOn(@TempDir Path folder) throws Exception {
    TokenMint old = new TokenMint("old");
    TokenMint next = new TokenMint("next");
    AccessChanges.add(admin, List.of(old.rule(), next.rule()));
    Path file = folder.resolve("token");
    writeToken(file, old);
    try (OrdinalClient client = OrdinalClient.builder(cluster.addresses()).token(file).build()) {
      Queue<OrderId> heard = new ConcurrentLinkedQueue<>();
      var _ = client.subscribe(OrderId.NONE, List.of(), change -> heard.add(change.order()));
      Lock lock = client.lock(Key.of("lock"), client.lease(Duration.ofSeconds(30)));
      await().until(() -> heard.contains(lock.token()));

      writeToken(file, next);
      AccessChanges.remove(admin, old.rule());

      Transaction guarded = lock.guards(Transaction.blind()).put(KEY, Value.of("v")).build();
      OrderId order = client.commit(guarded).orThrow().order();
      await().until(() -> heard.contains(order));
      assertThat(heard).doesNotHaveDuplicates();
      assertThat(client.snapshot().get(KEY)).isPresent();
      assertThat(lock.isHeld()).isTrue();
    }
  }

  @Test
  void aTokenWhoseKeyIsNotThereYetLeavesTheLastOneInUse(@TempDir Path folder) throws IOException {
    TokenMint old = new TokenMint("previous");
    TokenMint early = new TokenMint("early");
    AccessChanges.add(admin, List.of(old.rule()));
    Path file = folder.resolve("token");
    writeToken(file, old);
    try (OrdinalClient client = OrdinalClient.builder(cluster.addresses()).token(file).build()) {
      assertThat(client.admin().access().rules().identity()).isEqualTo("alice");
      writeToken(file, early);
      // The file is read again within a second.
      await()
          .during(Duration.ofMillis(1_500))
          .until(() -> client.admin().access().rules().identity().equals("alice"));

      AccessChanges.remove(admin, old.rule());
      assertThatThrownBy(() -> client.admin().access().rules())
          .hasMessageContaining("its 'kid' is 'early'");
    }
  }

  @Test
  void aCommitStreamAsksForANewToken() throws Exception {
    TokenMint old = new TokenMint("of a stream");
    AccessChanges.add(admin, List.of(old.rule()));
    var stream = StoreGrpc.newBlockingV2Stub(old.as("alice", cluster.channel(1))).commitStream();
    assertThat(stream.read()).as("the credit").isNotNull();
    AccessChanges.remove(admin, old.rule());

    var put = Requests.transaction(Requests.put("k", "v"));
    var tagged = TaggedTransaction.newBuilder().setTag(1).setTransaction(put);
    stream.write(CommitFrame.newBuilder().addTransactions(tagged).build());
    assertThatThrownBy(stream::read).hasMessageContainingAll("UNAUTHENTICATED", "was removed");
  }
}
