package dev.ordinal.backup;

import static dev.ordinal.backup.Typed.backup;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.destination.FolderDestination;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.restore.BackupSnapshot;
import dev.ordinal.backup.restore.MomentFinder;
import dev.ordinal.backup.restore.RestorePoint;
import dev.ordinal.client.Key;
import dev.ordinal.terminal.MomentArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small encrypted backup in format 1. It is never made anew: every version must read it. */
class FormatOneIT {
  private static final Path SAMPLE = Path.of("src/test/resources/format-1");
  private static final Path KEY = Path.of("src/test/resources/format-1.key");

  @TempDir private Path folder;

  private final BackupKey key = BackupKey.read(KEY);

  /** All but the claim of the follower, which no restore needs. */
  private final List<String> pieces =
      new FolderDestination(SAMPLE)
          .list("").stream()
              .map(StoredObject::name)
              .filter(name -> !name.equals(BackupCatalog.FOLLOWER))
              .toList();

  private Path copy(String name) {
    return folder.resolve("backup").resolve(name);
  }

  @BeforeEach
  void copyTheSample() throws IOException {
    for (String name : pieces) {
      Files.createDirectories(copy(name).getParent());
      Files.copy(SAMPLE.resolve(name), copy(name));
    }
  }

  /** Reads what a restore of the latest moment reads. */
  private void read() throws InterruptedException {
    try (Archive archive = Archive.open(new FolderDestination(copy("")), key)) {
      RestorePoint point =
          new MomentFinder(archive, new Inspector(archive).inspect())
              .find(new MomentArgument.Latest(), Long.MAX_VALUE);
      ChainReader reader = new ChainReader(archive, _ -> {});
      reader.readBase(point.chain().base(), _ -> {});
      reader.readChanges(point.chain().segments(), _ -> true);
    }
  }

  /** A restore does without the identity and the manifest, and refuses any other loss. */
  private void assertNamed(String piece, String problem) {
    if (piece.equals(Archive.IDENTITY) || piece.endsWith("/manifest")) {
      assertThatCode(this::read).doesNotThrowAnyException();
      try (Archive archive = Archive.open(new FolderDestination(copy("")), key)) {
        assertThat(new Inspector(archive).catalog().problems())
            .singleElement()
            .asString()
            .contains(problem);
      }
    } else {
      assertThatThrownBy(this::read)
          .isInstanceOf(BackupException.class)
          .hasMessageContaining(problem);
    }
  }

  @Test
  void itStillRestores() {
    List<String> rows = new ArrayList<>();
    try (Archive archive = Archive.open(new FolderDestination(SAMPLE), key);
        BackupSnapshot latest =
            BackupSnapshot.open(archive, new MomentArgument.Latest(), _ -> {})) {
      latest.scan(
          Key.of("fruit/"),
          row -> rows.add("%s=%s".formatted(row.key().text(), row.value().text())));
    }
    assertThat(rows).containsExactly("fruit/apple=green", "fruit/cherry=red");
    assertThat(backup("verify", SAMPLE, "--key-file", KEY).endedWith(0))
        .contains("as in the store");
  }

  @Test
  void eachFlippedByteIsNamed() throws Exception {
    read();
    for (String name : pieces) {
      byte[] intact = Files.readAllBytes(copy(name));
      for (int i = 0; i < intact.length; i++) {
        byte[] flipped = intact.clone();
        flipped[i] ^= (byte) (1 << i % 8);
        Files.write(copy(name), flipped, StandardOpenOption.WRITE);
        assertNamed(name, name + " is damaged");
      }
      Files.write(copy(name), intact);
    }
  }

  @Test
  void eachMissingPieceIsNamed() throws IOException {
    for (String name : pieces) {
      Files.delete(copy(name));
      // Only its number is known of a missing segment.
      String named = name.startsWith(SegmentName.FOLDER) ? name.split("-", 2)[0] + "-*" : name;
      assertNamed(name, named + " is missing");
      assertThat(backup("list", copy(""), "--key-file", KEY).endedWith(6))
          .contains(named + " is missing");
      Files.copy(SAMPLE.resolve(name), copy(name));
    }
  }

  @Test
  void eachTruncatedOrSwappedPieceIsNamed() throws IOException {
    for (String name : pieces) {
      byte[] intact = Files.readAllBytes(copy(name));
      List<byte[]> wrong = new ArrayList<>(List.of(new byte[0], Arrays.copyOf(intact, 60)));
      for (String other : pieces.stream().filter(each -> !each.equals(name)).toList()) {
        wrong.add(Files.readAllBytes(copy(other)));
      }
      for (byte[] bytes : wrong) {
        Files.write(copy(name), bytes);
        assertNamed(name, name + " is damaged");
      }
      Files.write(copy(name), intact);
    }
  }

  @Test
  void verifyNamesEveryProblemAndARestoreLeavesNoData() throws IOException {
    String segment = pieces.stream().filter(n -> n.startsWith("journal/")).toList().getLast();
    Files.write(copy(segment), new byte[99]);
    Files.write(copy(BackupCatalog.FOLLOWER), new byte[99]);
    assertThat(backup("verify", copy(""), "--key-file", KEY).endedWith(6))
        .containsOnlyOnce(segment + " is damaged")
        .contains("follower is damaged");
    Path data = Files.createDirectory(folder.resolve("data"));
    backup("restore", copy(""), "--key-file", KEY, "--to", "latest", "--data", data).endedWith(6);
    assertThat(new FolderDestination(data).list("")).allMatch(marker -> marker.bytes() == 0);
  }

  @Test
  void theMomentBeforeADamagedSegmentIsRestoredWithAWarning() throws IOException {
    String segment = pieces.stream().filter(n -> n.startsWith("journal/")).toList().getFirst();
    Files.write(copy(segment), new byte[99]);
    Path data = folder.resolve("data");
    assertThat(
            backup("restore", copy(""), "--key-file", KEY, "--to", 4, "--data", data).endedWith(6))
        .contains("it has the changes after order ID 2");
    assertThat(
            backup("restore", copy(""), "--key-file", KEY, "--to", 2, "--data", data).endedWith(0))
        .contains(segment + " is damaged", "; leases", "restored 2 rows");
  }

  @Test
  void aFollowersBackupWithoutHeadAndJournalIsDamaged() throws IOException {
    Files.copy(SAMPLE.resolve(BackupCatalog.FOLLOWER), copy(BackupCatalog.FOLLOWER));
    for (String name : pieces) {
      if (name.equals("head") || name.startsWith(SegmentName.FOLDER)) {
        Files.delete(copy(name));
      }
    }
    assertThatThrownBy(this::read).hasMessageContaining("head is missing");
  }

  @Test
  void aWrongOrMissingKeyIsRefusedByName() throws IOException {
    Path other = Files.writeString(folder.resolve("other.key"), "0".repeat(64));
    assertThat(backup("verify", SAMPLE, "--key-file", other).endedWith(2)).contains("wrong key");
    assertThat(backup("verify", SAMPLE).endedWith(2)).contains("is encrypted", "--key-file");
  }
}
