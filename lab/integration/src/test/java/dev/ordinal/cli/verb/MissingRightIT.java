package dev.ordinal.cli.verb;

import static dev.ordinal.client.admin.AccessRule.Right.READ;
import static dev.ordinal.client.admin.AccessRule.Right.SUBSCRIBE;
import static dev.ordinal.client.admin.AccessRule.Right.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A missing right is an error, never a wait. Each test has an identity of its own. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MissingRightIT {
  private static final String APP = "app/";
  private static final Key KEY = Key.of("app/a");
  private static final List<Key> PREFIXES = List.of(Key.of(APP));
  private static final Transaction PUT = Transaction.blind().put(KEY, Value.of("1")).build();
  private static final Duration LONG = Duration.ofHours(1);

  @TempDir private static Path folder;
  private static StoreWithRules store;

  @BeforeAll
  static void start() {
    store = new StoreWithRules(folder);
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  private static void assertRefused(CompletableFuture<?> future, String why) {
    assertThatThrownBy(future::join)
        .cause()
        .hasMessageContaining(why)
        .isInstanceOfSatisfying(
            OrdinalException.class,
            cause -> assertThat(cause.kind()).isEqualTo(OrdinalException.Kind.REFUSED));
  }

  @Test
  void aMirrorFailsItsWaitsUntilItMaySubscribe() {
    store.grant("mirror", APP, WRITE);
    try (OrdinalClient client = store.as("mirror").build()) {
      OrderId written = client.commit(PUT).orThrow().order();
      Mirror mirror = client.mirror(PREFIXES);
      assertRefused(mirror.awaitLoaded(), "may not subscribe");
      assertRefused(mirror.awaitOrder(written), "may not subscribe");
      assertThatThrownBy(() -> client.transact(mirror, view -> view.get(KEY)))
          .hasMessageContaining("is refused");

      store.grant("mirror", APP, SUBSCRIBE);
      assertThat(mirror.awaitLoaded().join().get(KEY)).isPresent();
    }
  }

  @Test
  void aMirrorThatLosesItsRightSaysSo() {
    store.grant("loser", APP, WRITE, SUBSCRIBE);
    try (OrdinalClient client = store.as("loser").build()) {
      Mirror mirror = client.mirror(PREFIXES);
      CompletableFuture<Void> told = new CompletableFuture<>();
      mirror.listenForRefusals(told::completeExceptionally);
      assertThat(mirror.awaitLoaded().join()).isNotNull();
      CompletableFuture<Mirror.View> waiting = mirror.awaitOrder(OrderId.of(Long.MAX_VALUE));

      store.revoke("loser", APP, SUBSCRIBE);
      assertRefused(waiting, "may not subscribe");
      assertRefused(told, "may not subscribe");
    }
  }

  @Test
  void aSubscriptionEnds() {
    store.grant("subscriber", APP, WRITE);
    try (OrdinalClient client = store.as("subscriber").build()) {
      CompletableFuture<Void> ended = new CompletableFuture<>();
      client.subscribe(
          OrderId.NONE,
          PREFIXES,
          new Subscription.Handler() {
            @Override
            public void accept(JournalRecord record) {
              ended.complete(null);
            }

            @Override
            public void onEnd(OrdinalException cause) {
              ended.completeExceptionally(cause);
            }
          });
      assertRefused(ended, "may not subscribe");
    }
  }

  @Test
  void locksAndElectionsFailWithoutWrite() {
    store.grant("reader", APP, READ, SUBSCRIBE);
    try (OrdinalClient client = store.as("reader").build()) {
      Lease lease = client.lease(LONG);
      assertThatThrownBy(() -> client.lock(KEY, lease)).hasMessageContaining("may not write app/a");
      assertThatThrownBy(() -> client.campaign(KEY, Value.of("me"), lease))
          .hasMessageContaining("may not write app/a");
    }
  }

  @Test
  void aLockIsHandedOverWithoutSubscribe() throws InterruptedException {
    store.grant("locker", APP, WRITE);
    try (OrdinalClient client = store.as("locker").build()) {
      Key key = Key.of("app/lock");
      Lease lease = client.lease(LONG);
      Lock first = client.lock(key, lease);
      CompletableFuture<Lock> second = client.lockAsync(key, lease);
      first.close();
      assertThat(second.join().isHeld()).isTrue();
    }
  }

  @Test
  void aLeaseThatMayNotBeKeptAliveIsLostWithTheReason() {
    store.grant("tenant", APP, WRITE);
    try (OrdinalClient client = store.as("tenant").build()) {
      Lease lease = client.lease(Duration.ofSeconds(9));
      store.revoke("tenant", APP, WRITE);
      assertThat(lease.lost().join()).contains("tenant is refused");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCommitAfterTheLastRightIsGoneIsInvalid(boolean unary) {
    String writer = "writer-" + unary;
    store.grant(writer, APP, WRITE);
    try (OrdinalClient client = store.as(writer).unary(unary).build()) {
      assertThat(client.commit(PUT).isCommitted()).isTrue();
      store.revoke(writer, APP, WRITE);
      assertThat(client.commit(PUT))
          .isInstanceOfSatisfying(
              Outcome.Invalid.class,
              invalid -> assertThat(invalid.reason()).contains(writer + " is refused"));

      store.grant(writer, APP, WRITE);
      assertThat(client.commit(PUT).isCommitted()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"watch app/", "watch --after=0 app/", "journal --after=0", "scan"})
  void aVerbEndsAsRefused(String words) {
    store.grant("person", APP, WRITE);
    StoreWithRules.Result result = store.run("person", words);
    assertThat(result.code()).isEqualTo(ExitCode.REFUSED.code());
    assertThat(result.text()).contains("person is refused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "status --strict", "journal floor", "journal quota"})
  void aReplicaThatRefusesIsNotCalledDown(String words) {
    StoreWithRules.Result result = store.run("stranger", words);
    assertThat(result.text())
        .contains("refuses this caller: stranger is refused: it has no right at all")
        .doesNotContain("down", "no replica leads", "ordinal up");
    assertThat(result.code()).isEqualTo(ExitCode.REFUSED.code());
  }

  @Test
  void aRefusedTokenIsMarkedInTheJsonOfStatus() throws IOException {
    Files.writeString(folder.resolve("forger.jwt"), "no.token.at-all");
    assertThat(store.run("forger", "status --json").text())
        .contains("invalid token", "\"refused\":true");
    assertThat(store.run("boss", "status --json").text()).doesNotContain("\"refused\":false");
  }
}
