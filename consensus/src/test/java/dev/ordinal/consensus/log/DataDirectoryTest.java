package dev.ordinal.consensus.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.consensus.log.DirectoryRefused.Reason;
import dev.ordinal.rocksdb.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  private final Identity identity =
      Identity.founder(UUID.randomUUID(), UUID.randomUUID(), 2, List.of(3, 1, 2));

  @TempDir private Path temporary;
  private Path dir = Path.of("");

  @BeforeEach
  void choose() {
    dir = temporary.resolve("node");
  }

  @Test
  void aFormattedDirectoryKnowsItsOwner() {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));

    assertThat(DataDirectory.identify(dir)).isEqualTo(identity);
    assertThat(DataDirectory.identify(dir, identity.clusterId(), 2)).isEqualTo(identity);
    assertThat(identity.members()).containsExactly(1, 2, 3);
  }

  @Test
  void aNewDirectoryIsForItsOwnerAlone() throws IOException {
    assumeTrue(Files.getFileStore(temporary).supportsFileAttributeView("posix"));
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(dir)))
        .isEqualTo("rwx------");
  }

  @Test
  void aServerNeverFormats() {
    refused(Reason.UNFORMATTED, () -> DataDirectory.identify(dir), "run 'ordinal format' once");
    refused(Reason.UNFORMATTED, () -> RocksLog.open(dir), "is not formatted");
  }

  @Test
  void aDirectoryIsFormattedOnce() {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    refused(
        Reason.NOT_EMPTY,
        () -> DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> "")),
        "already holds 'identity'");
  }

  @Test
  void anotherClustersOrNodesDirectoryIsRefused() {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    UUID other = UUID.randomUUID();

    refused(
        Reason.OTHER_OWNER,
        () -> DataDirectory.identify(dir, other, 2),
        "not to node 2 of cluster " + other);
    refused(
        Reason.OTHER_OWNER,
        () -> DataDirectory.identify(dir, identity.clusterId(), 3),
        "belongs to node 2");
  }

  @Test
  void aNewerFormatIsRefusedByItsNumber() throws IOException {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    Files.writeString(dir.resolve("identity"), "ordinal data directory, format 7\nwhatever\n");

    refused(
        Reason.OTHER_FORMAT, () -> RocksLog.open(dir), "has format 7, this program knows format 2");
  }

  @Test
  void aLogWithATableOfANewerFormatIsNotDamaged() throws IOException {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    assertThat(RocksLog.open(dir))
        .isInstanceOfSatisfying(Opened.Clean.class, it -> it.log().close());
    Path table;
    try (Stream<Path> files = Files.list(DataDirectory.log(dir).resolve("db"))) {
      table = files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(table);
    assertThat(bytes[bytes.length - 12]).isEqualTo((byte) Trouble.TABLE_FORMAT);
    bytes[bytes.length - 12] = 14; // RocksDB does not know this format yet.
    Files.write(table, bytes);
    refused(Reason.OTHER_FORMAT, () -> RocksLog.open(dir), "use the program that wrote it");
  }

  @Test
  void aLockFileThatCannotBeOpenedIsNotHeldByAnybody() throws IOException {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    Path lock = DataDirectory.log(dir).resolve("db").resolve("LOCK");
    Files.delete(lock);
    Files.createDirectory(lock);
    assertThatThrownBy(() -> RocksLog.open(dir))
        .isInstanceOfSatisfying(
            LogFailure.class,
            failure -> assertThat(failure.kind()).isEqualTo(LogFailure.Kind.STORAGE));
  }

  @Test
  void aWrongBitIsNotTakenForANewerFormat() throws IOException {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    String text = Files.readString(dir.resolve("identity"));

    Files.writeString(dir.resolve("identity"), text.replace("format 2", "format 3"));
    assertThat(DataDirectory.identify(dir)).isEqualTo(identity);
    Files.writeString(dir.resolve("identity.copy"), text.replace("format 2", "format 6"));
    refused(Reason.UNREADABLE, () -> DataDirectory.identify(dir), "no copy of the identity");
  }

  @Test
  void oneIntactCopyIsEnough() throws IOException {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    String text = Files.readString(dir.resolve("identity"));

    Files.writeString(dir.resolve("identity"), text.replace("node 2", "node 3"));
    assertThat(DataDirectory.identify(dir)).isEqualTo(identity);
    Files.delete(dir.resolve("identity"));
    assertThat(DataDirectory.identify(dir)).isEqualTo(identity);
    Files.writeString(dir.resolve("identity.copy"), text.replace("node 2", "node 3"));
    refused(Reason.UNREADABLE, () -> DataDirectory.identify(dir), "checksum is wrong");
  }

  @Test
  void aDirectoryIsOpenOnce() {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    try (LogStore log = ((Opened.Clean) RocksLog.open(dir)).log()) {
      refused(Reason.IN_USE, () -> RocksLog.open(dir), "open in another process");
      assertThat(log.boot()).isEqualTo(1);
    }
  }

  @Test
  void aLostLogIsDamageAndNotANewLog() throws IOException {
    DataDirectory.format(dir, identity, identity.firstConfiguration(_ -> ""));
    Files.delete(dir.resolve("log").resolve("mark"));

    assertThat(RocksLog.open(dir))
        .isInstanceOfSatisfying(
            Opened.Damaged.class,
            damaged ->
                assertThat(damaged.reason()).contains("the log or its mark file is missing"));
  }

  @Test
  void aNodeIsAMemberOfItsCluster() {
    UUID id = UUID.randomUUID();
    assertThatThrownBy(() -> Identity.founder(id, id, 4, List.of(1, 2)))
        .hasMessageContaining("node 4 is not one of the cluster's members [1, 2]");
  }

  private static void refused(Reason reason, ThrowingCallable call, String message) {
    DirectoryRefused refused = catchThrowableOfType(DirectoryRefused.class, call);
    assertThat(refused).isNotNull().hasMessageContaining(message);
    assertThat(refused.reason()).isEqualTo(reason);
  }
}
