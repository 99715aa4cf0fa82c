package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A read is right, or it fails. */
class RightReadsIT {
  private static final Key NODE = Key.of("node/n1");
  private static final Key OTHER = Key.of("node/n2");
  private static final Key TASK = Key.of("task");
  private static final KeyRange NODES = KeyRange.prefix("node/");
  private static final List<Key> PREFIXES = List.of(NODES.start());

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  private final OrdinalClient client = STORE.client();

  @BeforeEach
  void twoNodesAreUp() {
    client.commit(Transaction.blind().deleteRange(KeyRange.all()).build()).orThrow();
    put(NODE, "100");
    put(OTHER, "0");
  }

  private void put(Key key, String value) {
    client.commit(Transaction.blind().put(key, Value.of(value)).build()).orThrow();
  }

  private static void add(TransactionView view, Key key, int amount) {
    int old = Integer.parseInt(view.get(key).orElseThrow().value().text());
    view.put(key, Value.of(Integer.toString(old + amount)));
  }

  private boolean conflicts(Transaction.Builder placement) {
    Outcome outcome = client.commit(placement.put(TASK, Value.of("n1")).build());
    return outcome instanceof Outcome.Refused refused && refused.isConflict();
  }

  @Test
  void twoTransfersInOneBodyMakeNoMoney() {
    assertThatIllegalStateException()
        .isThrownBy(() ->
            client.transact(view -> {
              for (int transfer = 0; transfer < 2; transfer++) {
                add(view, NODE, -30);
                add(view, OTHER, 30);
              }
              return true;
            }))
        .withMessageContainingAll("node/n1", "read it first");
    assertThat(client.snapshot().scan(NODES).map(row -> row.value().text()))
        .containsExactly("100", "0");
  }

  @Test
  void aBodyMayWriteTheRowsOfItsScanAsTheyCome() {
    client
        .transact(view -> {
          view.scan(NODES).forEach(row -> view.delete(row.key()));
          return true;
        })
        .orThrow();
    assertThat(client.snapshot().scan(NODES)).isEmpty();
  }

  static Stream<Named<Function<Snapshot, ?>>> reads() {
    return Stream.of(
        named("get", view -> view.get(NODE)),
        named("getAsync", view -> view.getAsync(NODE).join()),
        named("getAll", view -> view.getAll(List.of(NODE))),
        named("scan", view -> view.scan(NODES).toList()),
        named("scan in pages", view -> view.scan(NODES, 1).toList()),
        named("count", view -> view.count(NODES)));
  }

  @ParameterizedTest
  @MethodSource("reads")
  void everyReadOfASnapshotProtectsItsTransaction(Function<Snapshot, ?> read) {
    Snapshot snapshot = client.snapshot();
    assertThat(read.apply(snapshot)).isNotNull();
    put(NODE, "down");
    assertThat(conflicts(Transaction.reading(snapshot))).isTrue();
  }

  @Test
  void aMirrorsViewProtectsOnlyItsOwnReads() {
    try (Mirror mirror = client.mirror(PREFIXES)) {
      ReadView read = mirror.view();
      ReadView unread = mirror.view();
      assertThat(read.get(NODE)).isPresent();
      put(NODE, "down");
      assertThat(conflicts(Transaction.reading(read))).isTrue();
      assertThat(conflicts(Transaction.reading(unread))).isFalse();
    }
  }

  @Test
  void aSchedulerThatNamesItsNodeIgnoresTheOthers() {
    Snapshot snapshot = client.snapshot();
    Key chosen = snapshot.scan(NODES).map(Row::key).findFirst().orElseThrow();
    put(OTHER, "down");
    assertThat(conflicts(Transaction.reading(snapshot).read(chosen))).isFalse();
  }

  @Test
  void moreReadsThanATransactionHoldsMustBeNamed() {
    try (Mirror mirror = client.mirror(PREFIXES)) {
      ReadView view = mirror.view();
      assertThat(view.getAll(IntStream.range(0, 5000).mapToObj(n -> Key.of("node/" + n)).toList()))
          .isEmpty();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> conflicts(Transaction.reading(view)))
          .withMessageContaining("more than 4096 keys");
      assertThat(conflicts(Transaction.reading(view).read(NODE))).isFalse();
    }
  }

  @Test
  void aBatchWhoseGroupsNameTheirReadsStaysWithinTheLimit() {
    List<Key> nodes = IntStream.range(0, 200).mapToObj(n -> Key.of("node/" + n)).toList();
    Snapshot snapshot = client.snapshot();
    assertThat(snapshot.getAll(nodes)).isEmpty();
    Transaction.Builder batch = Transaction.reading(snapshot).policy(Policy.incremental());
    for (Key node : nodes.subList(0, 50)) {
      batch.group(Group.builder().read(node).put(node, Value.of("up")).build());
    }
    assertThat(client.commit(batch.build()).isCommitted()).isTrue();
  }

  @Test
  void aScanPassesOverTheKeysThatAMirrorExcludes() {
    try (Mirror mirror = client.mirrorExcept(NODES.start(), NODE)) {
      assertThat(mirror.view().scan(NODES).map(Row::key)).containsExactly(OTHER);
      assertThatIllegalArgumentException().isThrownBy(() -> mirror.view().get(NODE));
    }
  }

  @Test
  void theFirstViewIsLoaded() {
    client.commit(Transaction.blind().createPool(TASK, Amounts.of("cpu", 1)).build()).orThrow();
    try (Mirror mirror = client.mirror(PREFIXES);
        PoolWatch watch = client.watchPools(List.of())) {
      assertThat(mirror.view().size()).isEqualTo(2);
      assertThat(watch.view().pools()).containsOnlyKeys(TASK);
    }
  }

  @Test
  void withoutAStoreThereIsNoView() {
    try (EmbeddedStore stopped = EmbeddedStore.start();
        OrdinalClient lonely =
            OrdinalClient.builder(stopped.addresses())
                .readTimeout(Duration.ofMillis(200))
                .build()) {
      stopped.stopReplica(1);
      Mirror mirror = lonely.mirror(PREFIXES);
      for (int call = 0; call < 2; call++) {
        assertThatThrownBy(mirror::view).isInstanceOf(OrdinalException.class);
      }
      assertThatThrownBy(lonely.watchPools(PREFIXES)::view).isInstanceOf(OrdinalException.class);
    }
  }

  @Test
  void aMirrorDoesNotCallKeysOutsideItsPrefixesAbsent() {
    put(TASK, "n1");
    try (Mirror mirror = client.mirror(PREFIXES)) {
      ReadView view = mirror.view();
      assertThat(view.get(Key.of("node/missing"))).isEmpty();
      List<Supplier<?>> reads =
          List.of(
              () -> view.get(TASK),
              () -> view.getAll(List.of(NODE, TASK)),
              () -> view.scan(KeyRange.prefix(TASK)),
              () -> view.scan(KeyRange.from(NODE)),
              () -> view.scan(KeyRange.all()));
      for (Supplier<?> read : reads) {
        assertThatIllegalArgumentException().isThrownBy(read::get).withMessageContaining("node/");
      }
    }
  }
}
