package dev.ordinal.consensus.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.LogChange;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a log says and keeps when its files are torn or damaged. */
class RocksLogCrashTest {
  private static final Ballot BALLOT = new Ballot(1, 1, 1);

  private final Chain chain = new Chain();

  @TempDir private Path temporary;
  private Path dir = Path.of("");

  @BeforeEach
  void format() {
    dir = temporary.resolve("node");
    DataDirectory.format(
        dir,
        Identity.founder(UUID.randomUUID(), UUID.randomUUID(), 1, List.of(1, 2, 3)),
        LogStoreConformance.FIRST_CONFIGURATION);
  }

  @Test
  void anUnfinishedLastGroupIsTornAndDropped() throws IOException {
    writeGroups(1, 4);
    try (MarkFile marks = MarkFile.open(mark()).orElseThrow()) {
      marks.write(marks.mark().synced(3, BALLOT).begun(4));
    }
    cutLastWal(10);

    Opened opened = RocksLog.open(dir);

    assertThat(opened).isInstanceOf(Opened.Torn.class);
    Opened.Torn torn = (Opened.Torn) opened;
    try (LogStore log = torn.log()) {
      assertThat(torn.group()).isEqualTo(4);
      assertThat(torn.recovered().writeGroup()).isEqualTo(3);
      chain.truncateFrom(4);
      log.write(4, List.of(chain.append("another 4")));
      assertThat(log.read(1, 9, Long.MAX_VALUE)).isEqualTo(chain.run(1, 4));
    }
    openClean().close();
  }

  @Test
  void aGroupThatNeverReachedTheLogIsTorn() throws IOException {
    writeGroups(1, 3);
    markBegun(4);

    Opened opened = RocksLog.open(dir);
    assertThat(opened).isInstanceOf(Opened.Torn.class);
    ((Opened.Torn) opened).log().close();
  }

  @Test
  void aLostDurableGroupIsDamage() throws IOException {
    writeGroups(1, 4);
    cutLastWal(10);

    assertDamaged("group 4 was durable, the log ends at 3");
    assertDamaged("group 4 was durable, the log ends at 3");
  }

  @Test
  void aFlippedBitInTheMiddleIsDamage() throws IOException {
    writeGroups(1, 50);
    Path wal = lastWal();
    flip(wal, Files.size(wal) / 2);

    assertDamaged("group 50 was durable, the log ends at 2");
  }

  @Test
  void aForgottenPromiseIsDamage() throws IOException {
    writeGroups(1, 2);
    try (MarkFile marks = MarkFile.open(mark()).orElseThrow()) {
      marks.write(marks.mark().synced(2, new Ballot(1, 9, 3)));
    }
    assertDamaged("1.9.3 was promised, the log says 1.1.1");
  }

  @Test
  void aTornSlotOfTheMarkLeavesTheOneThatWasSynced() throws IOException {
    writeGroups(1, 4);
    byte[] before = Files.readAllBytes(mark());
    markBegun(5);
    flip(mark(), Arrays.mismatch(before, Files.readAllBytes(mark())));

    openClean().close();
  }

  @Test
  void aMarkWithoutAnIntactSlotIsDamage() throws IOException {
    flip(mark(), 20);
    flip(mark(), 4096 + 20);
    assertDamaged("both copies in the mark file are corrupt");
  }

  @Test
  void aFlippedBitUnderADecidedEntryIsNeverServed() throws IOException {
    writeGroups(1, 50);
    openClean().close();
    flip(largest(".sst"), 100);

    try (LogStore log = openClean()) {
      assertThatThrownBy(() -> log.read(1, 50, Long.MAX_VALUE))
          .isInstanceOfSatisfying(
              LogFailure.class,
              failure -> assertThat(failure.kind()).isEqualTo(LogFailure.Kind.CORRUPT));
      assertThatThrownBy(() -> log.write(51, List.of()))
          .isInstanceOf(LogFailure.class)
          .hasMessageContaining("the log failed before");
    }
  }

  private void writeGroups(long from, long through) {
    try (LogStore log = openClean()) {
      for (long group = from; group <= through; group++) {
        log.write(
            group,
            List.of(
                new LogChange.SetBallots(BALLOT, BALLOT),
                chain.append("the entry of group " + group + ".".repeat(500)),
                new LogChange.SetDecided(group)));
      }
    }
  }

  private LogStore openClean() {
    return switch (RocksLog.open(dir)) {
      case Opened.Clean clean -> clean.log();
      case Opened other -> throw new AssertionError(other.toString());
    };
  }

  private void assertDamaged(String reason) {
    Opened opened = RocksLog.open(dir);
    assertThat(opened).isInstanceOf(Opened.Damaged.class);
    assertThat(((Opened.Damaged) opened).reason())
        .contains(reason)
        .contains(dir.toString())
        .contains("replace it with a new one");
  }

  private void markBegun(long group) throws IOException {
    try (MarkFile marks = MarkFile.open(mark()).orElseThrow()) {
      marks.write(marks.mark().begun(group));
    }
  }

  private Path mark() {
    return dir.resolve("log").resolve("mark");
  }

  /** The write-ahead file that holds the groups: the others are empty. */
  private Path lastWal() throws IOException {
    return largest(".log");
  }

  private Path largest(String ending) throws IOException {
    try (Stream<Path> files = Files.list(dir.resolve("log").resolve("db"))) {
      return files
          .filter(file -> file.toString().endsWith(ending))
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow();
    }
  }

  private void cutLastWal(long bytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(lastWal().toFile(), "rw")) {
      file.setLength(file.length() - bytes);
    }
  }

  private static void flip(Path file, long at) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(at);
      int was = bytes.read();
      bytes.seek(at);
      bytes.write(was ^ 0x10);
    }
  }
}
