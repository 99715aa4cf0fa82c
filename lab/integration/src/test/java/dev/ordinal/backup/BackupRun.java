package dev.ordinal.backup;

import static dev.ordinal.backup.Typed.backup;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.FailingFolder.Fault;
import dev.ordinal.backup.RewindableStore.Disk;
import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.archive.Merger;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.restore.BackupSnapshot;
import dev.ordinal.backup.restore.MomentFinder;
import dev.ordinal.backup.restore.RestorePoint;
import dev.ordinal.backup.save.BaseSaver;
import dev.ordinal.backup.save.SourceStore;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.server.files.Folders;
import dev.ordinal.terminal.MomentArgument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A store and its backup under faults. After each step, every order ID that {@code list} offers
 * restores to the store's rows, and a running follower brings the newest one back (I27).
 */
final class BackupRun implements AutoCloseable {
  private static final String REFUSAL = "the store does not continue this backup";

  enum Step {
    SAVE,
    FOLLOW,
    UNFOLLOW,
    PRUNE,
    MERGE,
    LOSE_PIECE,
    LOSE_NEWEST,
    DAMAGE_PIECE,
    OUTAGE,
    DROP_PAST,
    SNAPSHOT,
    ROLL_BACK,
    FORMAT_AGAIN
  }

  private final Path saved;
  private final FailingFolder destination;
  private final RewindableStore store;
  private Disk snapshot;
  private @Nullable Following follower;

  BackupRun(Path folder) throws IOException {
    saved = folder.resolve("backup");
    destination = new FailingFolder(saved);
    store = new RewindableStore(folder.resolve("store"));
    snapshot = store.snapshot();
    follower = new Following(store.addresses(), destination, Following.BRISK);
  }

  void take(Step step, Random random) throws IOException, InterruptedException {
    commit(random.nextInt(3), random);
    switch (step) {
      case SAVE -> {
        save().endedWith(0);
        awaitOffered(List.of(store.order()));
      }
      case FOLLOW -> follow(random);
      case UNFOLLOW -> unfollow();
      case PRUNE -> prune(random);
      case MERGE -> merge();
      case LOSE_PIECE -> destination.delete(anyOf(pieces(), random));
      case LOSE_NEWEST -> loseNewest(random);
      case DAMAGE_PIECE -> damage(anyOf(pieces(), random), random);
      case OUTAGE -> outage(random);
      case DROP_PAST -> store.dropHoldsAndPast();
      case SNAPSHOT -> snapshot = store.snapshot();
      case ROLL_BACK -> exchangeDisk(snapshot, random);
      case FORMAT_AGAIN -> exchangeDisk(store.formatted(), random);
    }
    if (follower != null) {
      awaitOffered(List.of(store.order()));
    } else if (BackupException.unlessDamaged(this::open).isEmpty()) {
      // No piece with data is left, so the operator begins again.
      Folders.delete(saved);
      save().endedWith(0);
    }
    checkOffered(random);
  }

  private void commit(int count, Random random) {
    IntStream.range(0, count).forEach(_ -> store.commit(random));
  }

  private Archive open() {
    return Archive.open(destination, null);
  }

  private Typed save() {
    return backup("save", saved, "--addresses", store.addresses().getFirst());
  }

  /** A follower that runs already overlaps with the new one. */
  private void follow(Random random) {
    Duration baseEvery = random.nextBoolean() ? Duration.ofSeconds(1) : Duration.ofDays(1);
    Following next =
        new Following(store.addresses(), destination, Following.brisk(baseEvery, Optional.empty()));
    unfollow();
    follower = next;
  }

  private void unfollow() {
    if (follower != null) {
      follower.close();
      follower = null;
    }
  }

  private void prune(Random random) throws InterruptedException {
    long first = Math.max(0, store.order() - random.nextInt(12));
    List<Long> kept = offered().stream().filter(order -> order >= first).toList();
    destination.fail(random.nextBoolean() ? Fault.FULL : Fault.NONE, Kind.UNAVAILABLE);
    Pruning.plan(open(), store.at(first).before(), Duration.ZERO, _ -> {}).run(_ -> {});
    destination.heal();
    awaitOffered(kept);
  }

  private void merge() {
    List<Long> before = offered();
    Archive archive = open();
    await().ignoreException(BackupException.class).untilAsserted(() -> Merger.merge(archive));
    awaitOffered(before);
  }

  private List<String> pieces() {
    return destination.list("").stream().map(StoredObject::name).filter(Archive::isPiece).toList();
  }

  private static <T> T anyOf(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  /** Loses the newest base whole, or the newest segment and perhaps the head that counts it. */
  private void loseNewest(Random random) {
    BackupCatalog catalog = open().listing();
    if (random.nextBoolean()) {
      catalog.bases().reversed().stream()
          .limit(1)
          .flatMap(base -> catalog.piecesOf(base).stream())
          .forEach(destination::delete);
    } else {
      catalog.segments().current().reversed().stream()
          .limit(1)
          .forEach(segment -> destination.delete(segment.toString()));
      if (random.nextBoolean()) {
        destination.delete(JournalHead.NAME);
      }
    }
  }

  private void damage(String piece, Random random) {
    destination
        .get(piece)
        .ifPresent(bytes -> {
          int at = random.nextInt(bytes.length);
          bytes[at]++;
          destination.put(piece, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, at + 1));
        });
  }

  private void outage(Random random) {
    List<Long> before = offered();
    Archive archive = open();
    destination.fail(
        anyOf(List.of(Fault.READ_ONLY, Fault.NO_ANSWER, Fault.DOWN), random),
        anyOf(List.of(Kind.REFUSED, Kind.INVALID, Kind.UNAVAILABLE), random));
    store.commit(random);
    if (follower != null) {
      await().until(() -> destination.failures() >= 3);
    } else {
      try (SourceStore source =
          new SourceStore(OrdinalClient.builder(store.addresses()), Duration.ofSeconds(30))) {
        assertThatThrownBy(() -> new BaseSaver(source, archive, _ -> {}).save(_ -> {}))
            .hasMessageContaining("the folder fails");
      }
    }
    destination.heal();
    awaitOffered(before);
  }

  /** A store that has every moment of the backup may be accepted, and the run goes on with it. */
  private void exchangeDisk(Disk other, Random random) throws IOException {
    long shared = store.sharedWith(other);
    if (random.nextBoolean() || !offersAfter(shared)) {
      unfollow();
    }
    boolean mustRefuse = offersAfter(shared);
    long missing = store.order() - shared;
    Disk own = store.stop();
    store.start(other);
    commit((int) Math.max(0, missing + random.nextInt(-1, 3)), random);
    if (open().receipt() >= other.past().size() && random.nextBoolean()) {
      store.dropHoldsAndPast();
    }
    boolean wasFollowed = follower != null;
    if (follower != null) {
      follower.awaitSaid(REFUSAL);
      unfollow();
    }
    List<StoredObject> before = destination.list("");
    Typed result = save();
    if (mustRefuse || result.code() != 0) {
      assertThat(result.endedWith(1)).contains(REFUSAL);
      assertThat(destination.list("")).isEqualTo(before);
      Folders.delete(store.stop().dir());
      store.start(own);
    }
    Folders.delete(own.dir());
    if (wasFollowed || random.nextBoolean()) {
      follow(random);
    }
  }

  private boolean offersAfter(long order) {
    return offered().stream().anyMatch(each -> each > order);
  }

  private List<Long> offered() {
    return JsonMapper.shared()
        .readTree(backup("list", saved, "--json").out())
        .path("restorable")
        .valueStream()
        .flatMapToLong(range ->
            LongStream.rangeClosed(
                range.get("firstOrder").asLong(), range.get("lastOrder").asLong()))
        .boxed()
        .toList();
  }

  private void awaitOffered(List<Long> orders) {
    await()
        .untilAsserted(() ->
            assertThat(offered())
                .as(() -> follower == null ? "" : follower.said())
                .containsAll(orders));
  }

  private void checkOffered(Random random) throws InterruptedException {
    List<Long> offered = offered();
    Archive archive = open();
    MomentFinder finder = new MomentFinder(archive, new Inspector(archive).inspect());
    for (long order : offered) {
      ReplayedRows replay = new ReplayedRows(order);
      RestorePoint point = finder.find(new MomentArgument.AtOrder(order), Long.MAX_VALUE);
      assertThat(point.load(new ChainReader(archive, _ -> {}), replay, replay::rows))
          .as("order ID %d", order)
          .isEqualTo(store.at(order).rows());
    }
    if (!offered.isEmpty()) {
      long order = anyOf(offered, random);
      Map<String, String> rows = new HashMap<>();
      try (BackupSnapshot past =
          BackupSnapshot.open(open(), new MomentArgument.AtOrder(order), _ -> {})) {
        past.scan(
            Key.of(RewindableStore.PREFIX), row -> rows.put(row.key().text(), row.value().text()));
      }
      assertThat(rows).as("order ID %d", order).isEqualTo(store.at(order).rows());
    }
  }

  @Override
  public void close() {
    unfollow();
    store.close();
  }
}
