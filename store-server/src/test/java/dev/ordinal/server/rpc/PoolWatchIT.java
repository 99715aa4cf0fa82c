package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.AccessChanges.add;
import static dev.ordinal.server.testing.AccessChanges.grant;
import static dev.ordinal.server.testing.AccessChanges.member;
import static dev.ordinal.server.testing.AccessChanges.remove;
import static dev.ordinal.server.testing.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.store.v1.PoolUpdate;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The watch of pools, between the real client and real replicas. */
@Tag("store")
class PoolWatchIT {
  private static final List<Key> POOLS = List.of(Key.of("pool/"));
  private static final Key POOL = Key.of("pool/a");
  private static final Duration LONGEST = Duration.ofSeconds(1);
  private static final String WATCHES = "ordinal_pool_watches";

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<OrdinalClient> clients = new ArrayList<>();
  @TempDir private Path folder;

  @SuppressWarnings("NullAway.Init") // Each test starts the store that it needs.
  private TestCluster cluster;

  @AfterEach
  void stop() {
    clients.forEach(OrdinalClient::close);
    cluster.requireHealthy();
    cluster.close();
  }

  /** Starts a store, and returns a client of it. */
  private OrdinalClient start(int replicas) {
    cluster = TestCluster.start(folder, replicas);
    return connect(cluster.addresses());
  }

  private OrdinalClient connect(List<String> addresses) {
    clients.add(OrdinalClient.connect(addresses));
    return clients.getLast();
  }

  @Test
  void everyViewIsASnapshotAlsoAcrossTheLossOfLeaders() {
    OrdinalClient writer = start(3);
    OrdinalClient reader = connect(cluster.addresses());
    PoolWatch own = writer.watchPools(POOLS, LONGEST);
    PoolWatch other = reader.watchPools(POOLS, Duration.ZERO);
    List<PoolWatch.View> views = new ArrayList<>();
    for (int i = 1; i <= 150; i++) {
      if (i % 60 == 0) {
        int leader = cluster.awaitLeader();
        cluster.stop(leader);
        int _ = cluster.awaitLeader();
        cluster.start(leader);
      }
      var _ = writer.commit(anyChanges());
      views.add(other.view());
      views.add(own.awaitCurrent().join());
    }
    views.add(other.awaitCurrent().join());

    assertThat(views.getLast().order()).isGreaterThan(OrderId.of(100));
    PoolWatch.View before = views.getFirst();
    for (PoolWatch.View view : views) {
      assertThat(view.pools()).as("at %s", view.order()).isEqualTo(poolsAt(reader, view.order()));
      assertThat(List.copyOf(view.pools().keySet())).isSorted();
      assertChanges(before, view);
      before = view;
    }
    for (int i = 2; i < views.size(); i++) {
      assertThat(views.get(i).order()).isGreaterThanOrEqualTo(views.get(i - 2).order());
      assertChanges(views.get(i - 2), views.get(i));
    }
  }

  private static void assertChanges(PoolWatch.View before, PoolWatch.View after) {
    Map<Key, Pool> pools = new HashMap<>(before.pools());
    for (PoolWatch.Change change : after.changesSince(before)) {
      assertThat(change.before()).isEqualTo(pools.get(change.key()));
      pools.compute(change.key(), (_, _) -> change.after());
    }
    assertThat(pools).isEqualTo(after.pools());
  }

  @Test
  void aFollowerServesAWatchUntilItsClientWaitsAfterACommit() {
    OrdinalClient writer = start(3);
    int follower = cluster.aFollower();
    int leader = cluster.awaitLeader();
    OrdinalClient reader = connect(List.of(cluster.server(follower).address().toString()));
    PoolWatch watch = reader.watchPools(POOLS);
    for (long cpu = 1; cpu <= 2; cpu++) {
      OrderId order = resize(writer, cpu);
      await().until(() -> !watch.view().order().isBefore(order));
      assertThat(watch.view().pools()).isEqualTo(poolsAt(writer, order));
    }
    assertThat(metric(follower, WATCHES)).isEqualTo(1);

    OrderId own = resize(reader, 3);
    assertThat(watch.awaitOrder(own).join().pools()).isEqualTo(poolsAt(writer, own));

    await().until(() -> metric(leader, WATCHES) == 1 && metric(follower, WATCHES) == 0);
    assertThat(metric(follower, "ordinal_pool_watch_bytes")).isZero();
  }

  @Test
  void anOutcomeEndsTheDelayOfItsOwnConnectionAlone() {
    OrdinalClient client = start(1);
    PoolWatch own = client.watchPools(POOLS, LONGEST);
    PoolWatch other = connect(cluster.addresses()).watchPools(POOLS, LONGEST);
    Set<OrderId> ofOther = new HashSet<>();
    int commits = 40;
    for (int cpu = 1; cpu <= commits; cpu++) {
      assertThat(freeCpu(own.awaitOrder(resize(client, cpu)).join())).isEqualTo(cpu);
      ofOther.add(other.view().order());
    }

    assertThat(ofOther).hasSizeLessThan(commits / 2);
    assertThat(freeCpu(other.awaitOrder(own.view().order()).join())).isEqualTo(commits);
  }

  @Test
  void aSlowWatchSkipsStatesAndDelaysNoOther() {
    OrdinalClient client = start(1);
    PoolWatch quick = client.watchPools(POOLS);
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(cluster.addresses().getFirst())
            .usePlaintext()
            .flowControlWindow(1 << 16)
            .build();
    try {
      Iterator<SubscribeReply> slow =
          StoreGrpc.newBlockingStub(channel).subscribe(request().setInitialState(true).build());
      assertThat(slow.next().getPools().hasOrder()).isTrue();
      int rounds = 12;
      OrderId last = OrderId.NONE;
      for (int round = 1; round <= rounds; round++) {
        last = sizeLongKeys(client, 0, 1_000, round);
        assertThat(quick.awaitOrder(last).join().pools()).hasSize(1_000);
      }

      List<PoolUpdate> updates = new ArrayList<>();
      do {
        updates.add(slow.next().getPools());
      } while (updates.getLast().getOrder() < last.value());

      assertThat(updates).hasSizeLessThan(rounds / 2);
      assertThat(updates.getLast().getDefinitionsList())
          .hasSize(1_000)
          .allSatisfy(pool -> assertThat(pool.getCapacities(0)).isEqualTo(rounds));
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void beyondTheLimitTheNewestWatchGetsRecordsAndALaterOneGetsTheFreedMemory() {
    OrdinalClient client = start(1);
    // Each selection has its own table, of 3 MiB here. Ten of them fit.
    var _ = sizeLongKeys(client, 0, 4_096, 1);
    List<PoolWatch> watches = new ArrayList<>();
    for (int i = 0; i < 11; i++) {
      watches.add(client.watchPools(List.of(POOLS.getFirst(), Key.of("unused/" + i))));
      assertThat(watches.getLast().awaitCurrent().join().pools()).hasSize(4_096);
    }
    await().until(() -> metric(1, WATCHES) == 10);
    assertThat(metric(1, "ordinal_pool_watch_fallbacks_total")).isEqualTo(1);

    OrderId grown = sizeLongKeys(client, 4_096, 4_600, 1);
    Map<Key, Pool> all = poolsAt(client, grown);
    watches.forEach(watch -> assertThat(watch.awaitOrder(grown).join().pools()).isEqualTo(all));
    await().until(() -> metric(1, WATCHES) == 9);
    assertThat(metric(1, "ordinal_pool_watch_fallbacks_total")).isEqualTo(2);
    assertThat(metric(1, "ordinal_pool_watch_bytes")).isBetween(28e6, (double) (32 << 20));

    watches.forEach(PoolWatch::close);
    await().until(() -> metric(1, "ordinal_pool_watch_bytes") == 0);
    assertThat(client.watchPools(POOLS).awaitCurrent().join().pools()).isEqualTo(all);
    await().until(() -> metric(1, WATCHES) == 1);
  }

  @Test
  void aWatchSeesNothingAfterItsRightIsLostAndContinuesWhenItReturns() throws IOException {
    cluster = TestCluster.start(folder.resolve("store"), 1);
    TokenMint mint = new TokenMint("first");
    add(cluster.channel(1), List.of(mint.rule()));
    add(cluster.channel(1), AccessChanges.administeredBy("admin"));
    AccessRule right = grant("watchers", Right.SUBSCRIBE, "pool/");
    add(mint.as("admin", cluster.channel(1)), List.of(right, member("watchers", "scheduler")));
    OrdinalClient admin = connectAs(mint, "admin");
    PoolWatch watch = connectAs(mint, "scheduler").watchPools(POOLS, Duration.ZERO);
    PoolWatch sharing = admin.watchPools(POOLS);
    var _ = watch.awaitOrder(resize(admin, 1)).join();

    remove(mint.as("admin", cluster.channel(1)), right);
    OrderId hidden = resize(admin, 2);

    assertThat(freeCpu(sharing.awaitOrder(hidden).join())).isEqualTo(2);
    assertThatThrownBy(watch.awaitOrder(hidden)::join)
        .cause()
        .isInstanceOfSatisfying(
            OrdinalException.class,
            refusal -> assertThat(refusal.kind()).isEqualTo(OrdinalException.Kind.REFUSED));
    assertThat(freeCpu(watch.view())).isEqualTo(1);
    await().until(() -> metric(1, WATCHES) == 1);

    add(mint.as("admin", cluster.channel(1)), List.of(right));
    assertThat(freeCpu(watch.awaitOrder(hidden).join())).isEqualTo(2);
  }

  private OrdinalClient connectAs(TokenMint mint, String identity) throws IOException {
    String token = mint.token(TokenMint.claims(identity, Duration.ofHours(1)));
    Path file = Files.writeString(folder.resolve(identity), token);
    clients.add(OrdinalClient.builder(cluster.addresses()).token(file).build());
    return clients.getLast();
  }

  private static SubscribeRequest.Builder request() {
    return SubscribeRequest.newBuilder().addPrefixes(bytes("pool/")).setPoolDelayMillis(0);
  }

  private static long freeCpu(PoolWatch.View view) {
    return Objects.requireNonNull(view.pools().get(POOL)).free("cpu");
  }

  private static OrderId resize(OrdinalClient client, long cpu) {
    Amounts capacity = Amounts.of("cpu", cpu);
    Transaction.Builder change = Transaction.blind();
    if (cpu == 1) {
      change.createPool(POOL, capacity);
    } else {
      change.resizePool(POOL, capacity);
    }
    return client.commit(change.build()).orThrow().order();
  }

  /** Creates the pools with a capacity of 1, and resizes them to any other. */
  private static OrderId sizeLongKeys(OrdinalClient client, int from, int until, long cpu) {
    Transaction.Builder all = Transaction.blind();
    for (int i = from; i < until; i++) {
      Key key = Key.of("pool/" + i + "x".repeat(450));
      if (cpu == 1) {
        all.createPool(key, Amounts.of("cpu", cpu));
      } else {
        all.resizePool(key, Amounts.of("cpu", cpu));
      }
    }
    return client.commit(all.build()).orThrow().order();
  }

  private static Map<Key, Pool> poolsAt(OrdinalClient client, OrderId order) {
    return order.equals(OrderId.NONE)
        ? Map.of()
        : client
            .snapshot(Consistency.at(order))
            .scan(KeyRange.prefix("pool/"))
            .filter(Row::isPool)
            .collect(Collectors.toMap(Row::key, Row::pool));
  }

  private double metric(int node, String name) {
    URI page = URI.create("http://" + cluster.server(node).metricsAddress() + "/metrics");
    try (InputStream in = page.toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(name + " "))
          .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
          .findFirst()
          .orElseThrow();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private Transaction anyChanges() {
    Transaction.Builder all = Transaction.blind().policy(Policy.incremental());
    for (int left = 1 + random.nextInt(6); left > 0; left--) {
      all.group(Group.builder().operation(anyChange()).build());
    }
    return all.build();
  }

  private Operation anyChange() {
    Key pool = Key.of("pool/" + random.nextInt(12));
    Key task = Key.of((random.nextBoolean() ? "task/" : "pool/task/") + random.nextInt(8));
    Amounts capacity =
        Amounts.of("cpu", 50L << random.nextInt(50))
            .and(random.nextBoolean() ? "9x/y" : "allocations", random.nextInt(3));
    Amounts need = Amounts.of("cpu", 1L << random.nextInt(30));
    return switch (random.nextInt(12)) {
      case 0, 1 -> Operation.createPool(pool, capacity);
      case 2 -> Operation.delete(pool);
      case 3 -> Operation.resizePool(pool, capacity);
      case 4 -> random.nextInt(3) == 0 ? Operation.closePool(pool) : Operation.openPool(pool);
      case 5 -> random.nextInt(4) == 0 ? Operation.put(pool, Value.of("")) : Operation.delete(task);
      case 6 -> Operation.delete(task);
      default -> Operation.allocate(task, Value.of(""), Demand.of(need, pool));
    };
  }
}
