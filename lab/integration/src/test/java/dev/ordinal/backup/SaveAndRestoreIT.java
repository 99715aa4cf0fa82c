package dev.ordinal.backup;

import static dev.ordinal.backup.Typed.backup;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Merger;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.destination.FolderDestination;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.backup.restore.BackupSnapshot;
import dev.ordinal.backup.restore.Verifier;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.terminal.MomentArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One store, with a following backup of its whole past and a second base in the middle. */
@Tag("backup")
class SaveAndRestoreIT {
  private static final Key ALL = Key.of("k/");

  @TempDir private static Path shared;
  @TempDir private Path folder;

  private static final Random random = new Random(36);

  @SuppressWarnings("NullAway.Init")
  private static TestCluster store;

  @SuppressWarnings("NullAway.Init")
  private static OrdinalClient client;

  private static long first;
  private static long middle;
  private static long last;

  private static Path saved() {
    return shared.resolve("backup");
  }

  @BeforeAll
  static void followAStore() {
    store = TestCluster.start(shared.resolve("store"), 1);
    client = OrdinalClient.connect(store.addresses());
    first = commit(20);
    try (Following following =
        new Following(store.addresses(), new FolderDestination(saved()), Following.USUAL)) {
      following.awaitOrder(commit(30));
      middle = save(saved()).json(0).get("order").asLong();
      last = commit(30);
      following.awaitOrder(last);
    }
  }

  @AfterAll
  static void stop() {
    client.close();
    store.close();
  }

  private static Typed save(Path destination) {
    return backup("save", destination, "--addresses", store.addresses().getFirst(), "--json");
  }

  private static long commit(int count) {
    for (int i = 0; i < count; i++) {
      Key key = Key.of("k/" + random.nextInt(15));
      Transaction.Builder change =
          random.nextInt(4) == 0
              ? Transaction.blind().delete(key)
              : Transaction.blind().put(key, Value.of("v" + random.nextInt()));
      assertThat(client.commit(change.build())).isInstanceOf(Outcome.Committed.class);
    }
    return client.snapshot().order().value();
  }

  private static List<Row> rowsAt(long order) {
    return client.snapshot(Consistency.at(OrderId.of(order))).scan(KeyRange.prefix(ALL)).toList();
  }

  private static List<Row> rowsAt(Path backup, long order) {
    List<Row> rows = new ArrayList<>();
    try (Archive archive = Archive.open(new FolderDestination(backup), null);
        BackupSnapshot past =
            BackupSnapshot.open(archive, new MomentArgument.AtOrder(order), _ -> {})) {
      past.scan(ALL, row -> rows.add(row));
    }
    return rows;
  }

  private Path copy() {
    FolderDestination from = new FolderDestination(saved());
    FolderDestination to = new FolderDestination(folder.resolve("copy"));
    from.list("").forEach(object -> to.put(object.name(), from.get(object.name()).orElseThrow()));
    return folder.resolve("copy");
  }

  @Test
  void tenRandomOrderIdsEqualTheScansOfTheStore() {
    new Random(1)
        .longs(10, first, last + 1)
        .forEach(order ->
            assertThat(rowsAt(saved(), order)).as("at %d", order).isEqualTo(rowsAt(order)));
  }

  @Test
  void aRestoredStoreServesTheMomentInANewHistoryThatTheOldBackupRefuses() {
    try (TestCluster restored = Restored.start(saved(), middle - 5, first, last, folder);
        OrdinalClient reader = OrdinalClient.connect(restored.addresses())) {
      assertThat(reader.snapshot().scan(KeyRange.prefix(ALL))).isEqualTo(rowsAt(middle - 5));
      assertThat(reader.snapshot().order().value())
          .isGreaterThanOrEqualTo(last + Beginnings.ORDER_MARGIN);
      assertThat(
              backup("save", saved(), "--addresses", restored.addresses().getFirst()).endedWith(1))
          .contains("history " + client.snapshot().history(), "name a new destination");
      assertThat(backup("restore", saved(), "--to", "latest", "--data", folder).endedWith(2))
          .contains("node-1");
    }
  }

  @Test
  void aTimeChoosesWhatTheStoreWouldChoose() {
    for (long order : List.of(first + 1, middle - 1, middle, middle + 1, last)) {
      Instant time = client.timeline().at(OrderId.of(order)).time().orElseThrow();
      Typed chosen = backup("restore", saved(), "--to", time, "--dry-run", "--json");
      assertThat(chosen.json(0).get("order").asLong())
          .isEqualTo(client.timeline().at(time).order().value());
    }
  }

  @Test
  void aDryRunShowsTheTransactionsAndWarnsAndWritesNothing() {
    assertThat(
            backup("restore", saved(), "--to", last - 1, "--data", folder, "--dry-run")
                .endedWith(0))
        .contains("last restored:  %d at 2".formatted(last - 1), "first left out: " + last)
        .contains("revoked", "--to %d --base %d --above ".formatted(last - 1, middle));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aSecondRestoreBeginsAboveTheFirst() {
    Object[] restore = {
      "restore", saved(), "--to=latest", "--replicas=1", "--json", "--data", folder
    };
    long earlier = backup(restore).json(1).get("firstOrder").asLong();
    Typed again = backup(restore);
    assertThat(again.json(1).get("firstOrder").asLong()).isGreaterThan(earlier);
    assertThat(again.err()).contains("replacing an earlier restore");
  }

  @Test
  void aMomentOutsideTheBackupIsRefusedWithWhatItHas() {
    for (Object moment : List.of(first - 1, last + 1, "2001-01-01 00:00 UTC")) {
      assertThat(backup("restore", saved(), "--to", moment, "--data", folder).endedWith(7))
          .contains("it has order IDs %d to %d".formatted(first, last));
    }
  }

  @Test
  void aTimeAfterASingleBaseIsRefusedWithThatBase() {
    Instant time = Instant.parse(save(folder).json(0).get("time").asString());
    assertThat(backup("restore", folder, "--to", time.plusSeconds(1), "--dry-run").endedWith(7))
        .contains("before it is order ID " + last);
    backup("restore", folder, "--to", time, "--dry-run").endedWith(0);
  }

  @Test
  void aSegmentWithAFutureTimeDoesNotHideLaterOnes() {
    Path copy = copy();
    try (Archive archive = Archive.open(new FolderDestination(copy), null)) {
      SegmentName old =
          archive.segments().current().stream()
              .filter(s -> s.latestMillis() > 0)
              .findFirst()
              .orElseThrow();
      SegmentName future =
          new SegmentName(
              old.first(), old.last(), old.afterOrder(), old.lastOrder(), 2 * old.latestMillis());
      archive.write(future.toString(), archive.read(old.toString()));
      archive.destination().delete(old.toString());
    }
    Instant time = client.timeline().at(OrderId.of(last)).time().orElseThrow();
    assertThat(backup("restore", copy, "--to", time, "--dry-run").endedWith(0))
        .contains("chose order ID " + last);
  }

  @Test
  void verifyComparesTheJournalWithTheNextBase() {
    Path scratch = folder.resolve("missing");
    assertThat(backup("verify", saved(), "--scratch", scratch).endedWith(0))
        .containsPattern("base %d and journal to %d: .* as in the store".formatted(first, middle))
        .contains("base %d and journal to %d".formatted(middle, last));
    assertThat(scratch).isEmptyDirectory();
  }

  @Test
  void pruningKeepsTheNewestBaseAndItsJournal() {
    Path copy = copy();
    assertThat(backup("prune", copy, "--keep", "1h").endedWith(0)).contains("deleted 0 bases");
    assertThat(backup("prune", copy, "--keep", "0s", "--dry-run").endedWith(0))
        .contains("would delete 1 base");
    assertThat(backup("list", copy).endedWith(0)).contains("every order ID from " + first);
    assertThat(backup("prune", copy, "--keep", "0s").endedWith(0)).contains("deleted 1 base");
    assertThat(backup("list", copy).endedWith(0)).contains("every order ID from " + middle);
    assertThat(rowsAt(copy, last)).isEqualTo(rowsAt(last));
  }

  @Test
  void aDamagedBaseStopsPruningAndAnOlderBaseTakesItsPlace() {
    Path copy = copy();
    try (Archive archive = Archive.open(new FolderDestination(copy), null)) {
      archive.destination().put(archive.listing().chains().getLast().base().piece(0), new byte[9]);
    }
    assertThat(backup("prune", copy, "--keep", "0s").endedWith(6))
        .contains("deleted 0 bases", "is damaged");
    Path data = folder.resolve("data");
    assertThat(backup("restore", copy, "--to", "latest", "--data", data).endedWith(0))
        .contains(
            "00000000 is damaged", "chose order ID %d, from the base at %d".formatted(last, first))
        .containsAnyOf("./ordinal up --data " + data, "./ordinal up --data '" + data + "'");
  }

  @Test
  void aSingleSaveThatIsLostWholeIsNamedUntilTheNextOne() {
    Path copy = copy();
    try (Archive archive = Archive.open(new FolderDestination(copy), null)) {
      String oldest = archive.listing().bases().getFirst().toString();
      archive.listing().names().stream()
          .filter(name -> !name.startsWith(oldest))
          .forEach(archive.destination()::delete);
      save(copy).endedWith(0);
      backup("list", copy).endedWith(0);
      BaseName newest = archive.listing().bases().getLast();
      archive.listing().piecesOf(newest).forEach(archive.destination()::delete);
    }
    String loss = "order ID %d was saved, but no base leads to it".formatted(last);
    assertThat(backup("list", copy).endedWith(6)).contains(loss);
    assertThat(backup("verify", copy).endedWith(6)).contains(loss);
    assertThat(backup("verify", copy, "--latest").endedWith(6)).contains(loss);
    assertThat(backup("restore", copy, "--to", "latest", "--dry-run").endedWith(0)).contains(loss);
    save(copy).endedWith(0);
    backup("list", copy).endedWith(0);
  }

  @Test
  void pruningTouchesNoForeignFile() throws IOException {
    Path copy = copy();
    BaseName oldest = Archive.open(new FolderDestination(copy), null).listing().bases().getFirst();
    Path draft = copy.resolve("drafts/" + new UUID(1, 2));
    List<Path> foreign =
        Stream.of("drafts/plan", "journal/notes", oldest + "/notes").map(copy::resolve).toList();
    for (Path file : Stream.concat(foreign.stream(), Stream.of(draft)).toList()) {
      Files.setLastModifiedTime(Files.createFile(file), FileTime.fromMillis(0));
    }
    assertThat(backup("prune", copy, "--keep", "0s").endedWith(0)).contains("deleted 1 base");
    assertThat(foreign).allMatch(Files::exists);
    assertThat(draft).doesNotExist();
    backup("list", copy).endedWith(0);
  }

  /** Version 0.3 saved such bases. */
  @Test
  void theBaseOfAnotherStoreTakesThePlaceOfNone() {
    Path copy = copy();
    try (Archive archive = Archive.open(new FolderDestination(copy), null)) {
      BaseName base = archive.listing().bases().getLast();
      Frames parts = new Frames();
      for (BasePart part : Frames.parse(archive.read(base.piece(0)), BasePart.parser(), "")) {
        BasePart.Builder changed = part.toBuilder();
        if (part.hasHeader()) {
          changed.getHeaderBuilder().setJournalDigest(ByteString.copyFrom(new byte[32]));
        }
        parts.add(changed.build().toByteArray());
      }
      new BaseManifest(base, 1, 0, archive.write(base.piece(0), parts.content())).write(archive);
    }
    assertThat(backup("prune", copy, "--keep", "0s").endedWith(6))
        .contains("nothing was pruned", "of another store");
  }

  @Test
  void whatIsPrunedDuringAVerificationIsNoDamage() throws InterruptedException {
    Path copy = copy();
    try (Archive archive = Archive.open(new FolderDestination(copy), null)) {
      Verifier verifier =
          new Verifier(
              archive, folder, _ -> {}, _ -> backup("prune", copy, "--keep", "0s").endedWith(0));
      assertThat(verifier.verifyAll()).isEmpty();
    }
  }

  @Test
  void aReaderFindsSegmentsThatWereMergedAfterItListedThem() {
    Path copy = copy();
    try (Archive archive = Archive.open(new FolderDestination(copy), null)) {
      ChainReader reader = new ChainReader(archive, _ -> {});
      List<SegmentName> listed = archive.segments().current();
      var batches = reader.batchesOf(listed.getLast());
      Merger.merge(archive);
      assertThat(listed).hasSizeGreaterThan(1);
      assertThat(archive.destination().list(SegmentName.FOLDER)).hasSize(1);
      assertThat(reader.batchesOf(listed.getLast())).containsSubsequence(batches);
    }
    assertThat(rowsAt(copy, last - 1)).isEqualTo(rowsAt(last - 1));
  }

  /** A port for peers does not know the calls. */
  @Test
  void aReplicaThatCannotSendABaseIsSkipped() {
    String addresses = store.addresses().getFirst() + "," + store.members().member(1).peers();
    // Each run begins with a random address.
    for (int run = 0; run < 4; run++) {
      backup("save", folder, "--addresses", addresses).endedWith(0);
    }
  }

  @Test
  void aFolderWithOtherFilesIsNotUsed() throws IOException {
    Files.writeString(folder.resolve("notes.txt"), "mine");
    assertThat(save(folder).endedWith(2)).contains("is not empty", "notes.txt");
    Files.move(
        folder.resolve("notes.txt"),
        Files.createDirectory(folder.resolve("drafts")).resolve("plan"));
    assertThat(save(folder).endedWith(2)).contains("is not empty", "drafts/plan");
  }

  @Test
  void optionsThatWouldBeIgnoredAreRefused() {
    assertThat(backup("save", folder, "--keep", "7d").endedWith(2)).contains("need --follow");
    assertThat(backup("prune", folder, "--keep", "7").endedWith(2)).contains("is no duration");
    assertThat(backup("list", folder, "--s3-role").endedWith(2)).contains("is a folder");
    assertThat(backup("restore", saved(), "--to", last, "--data", "host:/data").endedWith(2))
        .contains("a folder of this machine");
    assertThat(backup("list", "gs://b").endedWith(2)).contains("neither a folder nor s3://");
    assertThat(backup("restore", saved(), "--to", last, "--node", 1, "--dir", folder).endedWith(2))
        .contains("--node needs --members and --cluster");
    assertThat(
            backup("restore", saved(), "--to", 1 + first, "--above", 1, "--dry-run").endedWith(2))
        .contains("the backup reaches order ID " + last);
  }
}
