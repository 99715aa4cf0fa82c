package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Policy;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Transacted;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction on a mirror sees the whole store, whatever the mirror holds. */
@Tag("store")
class MirrorTransactionIT {
  private static final Key TOTAL = Key.of("totals/placed");
  private static final List<Key> NODES = List.of(Key.of("nodes/"));

  /** These give nested and adjacent prefixes, and prefixes without an end. */
  private static final byte[] ALPHABET = {0, 'a', 'b', (byte) 0xff};

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start(3);

  private final OrdinalClient client = STORE.client();

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void everyReadEqualsThatOfASnapshot(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 20; round++) {
      try (Mirror mirror = anyMirror(random)) {
        client.transact(
            mirror,
            view -> {
              changeSomeRows(random);
              compareReads(view, client.snapshot(Consistency.at(view.order())), random);
              return true;
            });
      }
    }
  }

  private Mirror anyMirror(Random random) {
    return random.nextInt(3) == 0
        ? client.mirrorExcept(Key.of("a"), Key.of(new byte[] {'a', anyByte(random)}))
        : client.mirror(Stream.generate(() -> anyKey(random, 2)).limit(random.nextInt(5)).toList());
  }

  private void changeSomeRows(Random random) {
    Transaction.Builder changes = Transaction.blind().policy(Policy.incremental());
    for (int i = 0; i < 20; i++) {
      Key key = anyKey(random, 3);
      List<Operation> choices =
          List.of(
              Operation.put(key, Value.of("v" + random.nextInt())),
              Operation.createCounter(key, new Counter(0, 0, 100)),
              Operation.add(key, 1),
              Operation.delete(key));
      changes.group(Group.builder().operation(choices.get(random.nextInt(choices.size()))).build());
    }
    client.commit(changes.build()).orThrow();
  }

  private static void compareReads(ReadView view, ReadView expected, Random random) {
    assertThat(view.history()).isEqualTo(expected.history());
    assertThat(view.scan(KeyRange.all()).toList())
        .isEqualTo(expected.scan(KeyRange.all()).toList());
    for (int i = 0; i < 5; i++) {
      List<Key> keys = Stream.generate(() -> anyKey(random, 3)).limit(8).toList();
      Key start = keys.getFirst();
      Key end = keys.getLast();
      KeyRange range = new KeyRange(start, start.compareTo(end) < 0 ? end : null);
      int limit = 1 + random.nextInt(40);

      assertThat(view.get(start)).isEqualTo(expected.get(start));
      assertThat(view.getAll(keys)).containsExactlyEntriesOf(expected.getAll(keys));
      assertThat(view.scan(range).limit(limit).toList())
          .as("%d rows of %s", limit, range)
          .isEqualTo(expected.scan(range).limit(limit).toList());
    }
  }

  private static Key anyKey(Random random, int bytesMax) {
    byte[] bytes = new byte[1 + random.nextInt(bytesMax)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = anyByte(random);
    }
    return Key.of(bytes);
  }

  private static byte anyByte(Random random) {
    return ALPHABET[random.nextInt(ALPHABET.length)];
  }

  @Test
  void anUpdateOutsideTheMirrorIsNotLost() {
    putTotal(41);
    try (Mirror mirror = client.mirror(NODES)) {
      mirror.awaitCurrent().join();
      Transacted<Integer> done = client.transact(mirror, MirrorTransactionIT::increment);
      assertThat(done.orThrow()).isEqualTo(42);
      assertThat(done.attempts()).isOne();
    }
  }

  @ParameterizedTest(name = "its order ID is retained: {0}")
  @ValueSource(booleans = {true, false})
  void aStaleMirrorCostsOneMoreAttempt(boolean retained) {
    putTotal(1);
    CompletableFuture<Transacted<Integer>> done = new CompletableFuture<>();
    try (Mirror mirror = client.mirror(NODES)) {
      mirror.awaitCurrent().join();
      // The mirror stands still while its listener runs.
      mirror.listen(_ -> {
        OrderId last = putTotal(41);
        await()
            .until(() ->
                retained
                    || client.admin().retention().moveFloor(last).range().floor().equals(last));
        done.complete(client.transact(mirror, MirrorTransactionIT::increment));
      });
      assertThat(done.join().orThrow()).isEqualTo(42);
      assertThat(done.join().attempts()).isEqualTo(2);
    }
  }

  @Test
  void aReplicaBehindTheMirrorGivesNoOlderRows() {
    putTotal(1);
    int follower = STORE.awaitFollower();
    STORE.stopReplica(follower);
    putTotal(41);
    try (Mirror mirror = client.mirror(NODES)) {
      mirror.awaitCurrent().join();
      STORE.startReplica(follower);
      try (var behind = OrdinalClient.connect(List.of(STORE.addresses().get(follower - 1)))) {
        assertThat(behind.transact(mirror, MirrorTransactionIT::increment).orThrow()).isEqualTo(42);
      }
    }
  }

  @Test
  void aMirrorOfAnEmptyStoreServesATransaction() {
    try (EmbeddedStore empty = EmbeddedStore.start()) {
      Mirror mirror = empty.client().mirror(NODES);
      assertThat(empty.client().transact(mirror, MirrorTransactionIT::increment).orThrow()).isOne();
    }
  }

  private OrderId putTotal(int total) {
    Transaction put = Transaction.blind().put(TOTAL, Value.of(Integer.toString(total))).build();
    return client.commit(put).orThrow().order();
  }

  private static int increment(TransactionView view) {
    int next = 1 + view.get(TOTAL).map(row -> Integer.parseInt(row.value().text())).orElse(0);
    view.put(TOTAL, Value.of(Integer.toString(next)));
    return next;
  }
}
