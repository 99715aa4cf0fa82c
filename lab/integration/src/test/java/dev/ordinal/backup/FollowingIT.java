package dev.ordinal.backup;

import static dev.ordinal.backup.Typed.backup;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.destination.FolderDestination;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Facts;
import dev.ordinal.backup.save.FollowPolicy;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.local.Ports;
import dev.ordinal.proto.backup.v1.BackupGrpc;
import dev.ordinal.proto.backup.v1.BackupHold;
import dev.ordinal.proto.backup.v1.TrackRequest;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A following backup through failures of the store, of the destination, and of itself. */
@Tag("backup")
class FollowingIT {
  @TempDir private Path folder;

  private Path saved() {
    return folder.resolve("backup");
  }

  private Following follow(TestCluster store, FollowPolicy policy) {
    return new Following(store.addresses(), new FolderDestination(saved()), policy);
  }

  private static long put(OrdinalClient client) {
    Transaction put = Transaction.blind().put(Key.of("k"), Value.of("v")).build();
    await().until(() -> client.commit(put) instanceof Outcome.Committed);
    return client.snapshot().order().value();
  }

  private JsonNode verifiedListing() {
    backup("verify", saved()).endedWith(0);
    return backup("list", saved(), "--json").json(0);
  }

  @Test
  void aNewRunResumesWithoutAGapUnlessTheHoldIsGone() throws IOException {
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      byte[] oldHead;
      try (Following first = follow(store, Following.USUAL)) {
        oldHead = Files.readAllBytes(saved().resolve("head"));
        first.awaitOrder(put(client));
      }
      // As after a crash between a segment and its head.
      Files.write(saved().resolve("head"), oldHead);
      put(client);
      long missed = put(client);
      var _ = client.admin().retention().moveFloor(OrderId.of(missed));
      try (Following second = follow(store, Following.USUAL)) {
        second.awaitOrder(missed);
        assertThat(second.said()).doesNotContain("saved");
      }

      var _ =
          client
              .admin()
              .retention()
              .release(client.admin().retention().status().holds().getFirst().name());
      put(client);
      var _ = client.admin().retention().moveFloor(OrderId.of(put(client)));
      try (Following third = follow(store, Following.USUAL)) {
        assertThat(third.said())
            .contains("cannot send the changes after order ID " + missed, "saved");
        third.awaitOrder(put(client));
      }
      assertThat(verifiedListing().get("restorable").findValuesAsString("lastOrder"))
          .containsExactly("" + missed, "" + (missed + 3));
    }
  }

  @Test
  void aBaseThatLacksAPieceIsReplaced() {
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1)) {
      try (Following first = follow(store, Following.USUAL)) {
        Archive archive = first.archive();
        archive.destination().delete(archive.listing().chains().getFirst().base().piece(0));
      }
      try (Following second = follow(store, Following.USUAL)) {
        assertThat(second.said()).contains("00000000 is missing", "saved order ID");
      }
      backup("verify", saved(), "--latest").endedWith(0);
    }
  }

  @Test
  void aLossIsNamedAndTheStoreShowsNoBackupUntilThereIsANewBase() throws IOException {
    FailingFolder destination = new FailingFolder(saved());
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        Following following = new Following(store.addresses(), destination, Following.BRISK)) {
      long order = put(client);
      await().until(() -> store.status(1).getLastBackupOrder() == order);
      String piece = following.archive().listing().bases().getFirst().piece(0);
      destination.fail(FailingFolder.Fault.READ_ONLY, Kind.REFUSED);
      Files.write(saved().resolve(piece), new byte[9]);
      following.awaitSaid(piece + " is damaged");
      await().until(() -> store.status(1).getLastBackupMillis() == 0);

      destination.heal();
      await().until(() -> store.status(1).getLastBackupMillis() > 0);
      backup("verify", saved(), "--latest").endedWith(0);
      await()
          .until(
              () -> following.archive().findFacts("damaged").map(Facts::names),
              Optional.of(Set.of(piece))::equals);

      Files.move(saved(), folder.resolve("gone"));
      await().until(() -> backup("list", saved()).out().contains("restores order ID " + order));
      await().until(() -> Files.exists(saved().resolve(Archive.IDENTITY)));
    }
  }

  @Test
  @Tag("long")
  void itCarriesTheLargestLeaseAndTheLargestDeletion() {
    Random random = new Random(1);
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1);
        OrdinalClient client =
            OrdinalClient.builder(store.addresses()).commitTimeout(Duration.ofMinutes(1)).build()) {
      Lease lease = client.lease(Duration.ofHours(1));
      for (int keys = 0; keys < Limits.BULK_KEYS_MAX; keys += 1_024) {
        Transaction.Builder puts = Transaction.blind();
        for (int i = 0; i < 1_024; i++) {
          byte[] key = new byte[Math.toIntExact(Limits.BULK_KEY_BYTES_MAX / Limits.BULK_KEYS_MAX)];
          random.nextBytes(key);
          key[0] = 'k';
          puts.put(Key.of(key), Value.of("v"), Tenure.leased(lease));
        }
        assertThat(client.commit(puts.build())).isInstanceOf(Outcome.Committed.class);
      }
      try (Following following = follow(store, Following.USUAL)) {
        Transaction all = Transaction.blind().deleteRange(KeyRange.prefix(Key.of("k"))).build();
        assertThat(client.commit(all)).isInstanceOf(Outcome.Committed.class);
        following.awaitOrder(client.snapshot().order().value());
      }
      backup("save", saved(), "--addresses", store.addresses().getFirst()).endedWith(0);
    }
    assertThat(backup("verify", saved()).endedWith(0))
        .contains("%,d rows".formatted(Limits.BULK_KEYS_MAX))
        .containsPattern("and journal .*: 0 rows, .* as in the store");
  }

  @Test
  void aRefusedBaseDoesNotEndIt() {
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        Following following = follow(store, Following.brisk(Duration.ZERO, Optional.empty()))) {
      for (int i = 1; i < Retention.HOLDS_MAX; i++) {
        TrackRequest hold =
            TrackRequest.newBuilder()
                .setName("other-" + i)
                .setHold(BackupHold.getDefaultInstance())
                .build();
        var _ = BackupGrpc.newBlockingStub(store.channel(1)).track(hold);
      }
      put(client);
      following.awaitSaid("holds already");
      following.awaitOrder(put(client));
    }
  }

  @Test
  void itPrunesAFullDestinationAtItsStart() {
    FailingFolder destination = new FailingFolder(saved());
    FollowPolicy frugal = Following.brisk(Duration.ofDays(1), Optional.of(Duration.ZERO));
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1)) {
      for (int i = 0; i < 2; i++) {
        backup("save", saved(), "--addresses", store.addresses().getFirst()).endedWith(0);
      }
      destination.fail(FailingFolder.Fault.FULL, Kind.UNAVAILABLE);
      try (Following following = new Following(store.addresses(), destination, frugal)) {
        assertThat(following.said()).contains("deleted 1 base");
      }
      assertThat(verifiedListing().get("bases")).hasSize(1);
    }
  }

  @Test
  void itSurvivesTheLossOfEachReplicaAndOfItsDestination() throws IOException {
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 3);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        Following following = follow(store, Following.USUAL)) {
      for (int node = 1; node <= 3; node++) {
        store.stop(node);
        following.awaitOrder(put(client));
        store.start(node);
      }
      // Every write begins as a draft, so a file in the place of that folder fails them all.
      Path drafts = saved().resolve("drafts");
      await()
          .ignoreExceptions()
          .until(() -> {
            Files.deleteIfExists(drafts);
            return Files.exists(Files.createFile(drafts));
          });
      long during = put(client);
      following.awaitSaid("will retry: cannot write");
      Files.delete(drafts);
      following.awaitOrder(during);
      assertThat(verifiedListing().get("restorable")).hasSize(1);
    }
  }

  @Test
  void itRenewsItsBasePrunesAndYieldsToANewerFollower() throws IOException {
    FollowPolicy eager =
        new FollowPolicy(Duration.ofSeconds(1), Optional.of(Duration.ZERO), Duration.ofDays(1));
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        Following older = follow(store, eager)) {
      await().until(() -> put(client) > 0 && older.said().contains("deleted 1 base"));
      assertThat(metricsOf(older)).containsPattern("ordinal_archive_bases_total [2-9]");
      try (Following newer = follow(store, Following.USUAL)) {
        await()
            .until(() -> put(client) > 0 && older.said().contains("another process now follows"));
        long last = put(client);
        newer.awaitOrder(last);
        await()
            .until(() ->
                client.admin().retention().status().holds().getFirst().order().value() == last);
      }
      assertThat(verifiedListing().get("restorable")).hasSize(1);
    }
  }

  private static String metricsOf(Following following) throws IOException {
    int port = Ports.free(1).getFirst();
    following.metrics().serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    return Http.get("http://127.0.0.1:%d/metrics".formatted(port));
  }
}
