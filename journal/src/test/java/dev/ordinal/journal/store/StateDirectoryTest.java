package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.rocksdb.Trouble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** Who may open which directory, and what the others are told. */
class StateDirectoryTest {
  @TempDir Path parent;

  private Path formatted() {
    Path dir = parent.resolve("state");
    RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    return dir;
  }

  private static RocksStateStore open(Path dir, StateOwner owner) {
    return RocksStateStore.open(dir, owner, StateMemory.SMALL);
  }

  @Test
  void aFormattedStateStandsBeforeTheFirstSlot() {
    try (RocksStateStore store = open(formatted(), RandomSlots.OWNER)) {
      assertThat(store.head()).isEqualTo(RandomSlots.INITIAL);
      assertThat(store.sessions()).isEmpty();
      assertThat(store.recordsAfter(0, 10)).isEmpty();
    }
  }

  @Test
  void aDirectoryWithoutStateIsRefused() {
    assertRefused(
        StateRefused.Reason.UNFORMATTED,
        () -> open(parent.resolve("nothing"), RandomSlots.OWNER),
        "nothing holds no state: run 'ordinal format'");
  }

  @Test
  void aStateIsNotFormattedAgain() {
    Path dir = formatted();
    assertRefused(
        StateRefused.Reason.NOT_EMPTY,
        () -> RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL),
        "already holds a state");
  }

  @Test
  void theStateOfAnotherHistoryOrClusterIsRefused() {
    Path dir = formatted();
    assertRefused(
        StateRefused.Reason.OTHER_OWNER,
        () -> open(dir, new StateOwner(RandomSlots.CLUSTER, 7)),
        "belongs to cluster 00000000000000c1, history 0000000000000041, not to",
        "history 0000000000000007");
    assertRefused(
        StateRefused.Reason.OTHER_OWNER,
        () -> open(dir, new StateOwner(9, RandomSlots.HISTORY)),
        "cluster 0000000000000009");
  }

  @Test
  void aNewerFormatIsRefused() throws RocksDBException {
    Path dir = formatted();
    byte[] newer = ByteBuffer.allocate(40).putInt(MetaBytes.FORMAT + 1).array();
    rewriteOwner(dir, newer);
    assertRefused(
        StateRefused.Reason.NEWER_FORMAT,
        () -> open(dir, RandomSlots.OWNER),
        "has format %d, this program knows formats up to %d"
            .formatted(MetaBytes.FORMAT + 1, MetaBytes.FORMAT));
  }

  @Test
  void aStateOfAnOlderFormatIsOfThePresentOneOnceItWasOpen() throws RocksDBException {
    Path dir = formatted();
    byte[] present = MetaBytes.encode(RandomSlots.OWNER, FeatureLevel.V0_1);
    rewriteOwner(
        dir, ByteBuffer.wrap(present.clone()).putInt(0, MetaBytes.FORMAT_OLDEST - 1).array());
    open(dir, RandomSlots.OWNER).close();

    try (StateDatabase database = RocksDatabase.view(dir, StateMemory.SMALL)) {
      assertThat(database.get(StateFamily.META, MetaBytes.OWNER_ROW)).isEqualTo(present);
    }
  }

  @Test
  void theFormatRisesWithTheFeatureLevelAndNotBefore() throws RocksDBException {
    Path dir = formatted();
    assertThat(formatAfterRaising(dir, FeatureLevel.V0_2)).isEqualTo(6);
    assertThat(formatAfterRaising(dir, FeatureLevel.V0_3)).isEqualTo(8);
    assertThat(formatAfterRaising(dir, FeatureLevel.V0_4)).isEqualTo(9);
    assertThat(formatAfterRaising(dir, FeatureLevel.V0_7)).isEqualTo(10);
    assertThat(formatAfterRaising(dir, FeatureLevel.V0_8)).isEqualTo(11);
    assertThat(formatAfterRaising(dir, FeatureLevel.V0_9)).isEqualTo(12);
    assertThat(formatAfterRaising(dir, FeatureLevel.V0_10)).isEqualTo(13);
    try (RocksStateStore store = open(dir, RandomSlots.OWNER)) {
      assertThat(store.head().settings().level()).isEqualTo(FeatureLevel.V0_10);
    }
  }

  private static int formatAfterRaising(Path dir, FeatureLevel level) throws RocksDBException {
    try (Journal journal = Journal.openWithoutThreads(open(dir, RandomSlots.OWNER))) {
      Command raise = new Command.Configure(new SettingsChange.RaiseLevel(level));
      journal.apply(journal.head().slot().slot() + 1, Digest.START, List.of(raise), 0);
    }
    try (StateDatabase database = RocksDatabase.view(dir, StateMemory.SMALL)) {
      return MetaBytes.format(StateDirectory.required(database, MetaBytes.OWNER_ROW));
    }
  }

  private static void rewriteOwner(Path dir, byte[] row) throws RocksDBException {
    try (StateDatabase database = RocksDatabase.open(dir, StateMemory.SMALL)) {
      database.write(
          new RowBatch()
              .put(StateFamily.META, MetaBytes.OWNER_ROW, row)
              .delete(StateFamily.META, MetaBytes.GENERATIONS_ROW));
      database.flush();
    }
  }

  @Test
  void aStateThatIsOpenIsNotOpenedAgain() {
    Path dir = formatted();
    try (RocksStateStore first = open(dir, RandomSlots.OWNER)) {
      assertThat(first.head().slot().slot()).isZero();
      assertRefused(
          StateRefused.Reason.IN_USE, () -> open(dir, RandomSlots.OWNER), "stop that one first");
    }
  }

  @Test
  void aStateWithoutItsFilesIsDamaged() throws IOException {
    Path dir = formatted();
    for (Path table : files(dir, ".sst")) {
      Files.delete(table);
    }
    assertRefused(StateRefused.Reason.DAMAGED, () -> open(dir, RandomSlots.OWNER), "is damaged");
  }

  @Test
  void aTableWithOtherBytesThanWereWrittenIsNoticed() throws IOException {
    Path dir = formatted();
    for (Path table : files(dir, ".sst")) {
      byte[] bytes = Files.readAllBytes(table);
      for (int i = 0; i < 64; i++) {
        bytes[i] ^= 0x5A;
      }
      Files.write(table, bytes);
    }
    assertThatThrownBy(() -> open(dir, RandomSlots.OWNER))
        .isInstanceOfSatisfying(
            StorageFailure.class,
            failure -> assertThat(failure.kind()).isEqualTo(StorageFailure.Kind.CORRUPT))
        .hasMessageContaining("checksum mismatch");
  }

  @Test
  void aTableOfANewerFormatIsNotDamaged() throws IOException {
    Path dir = formatted();
    for (Path table : files(dir, ".sst")) {
      assertThat(formatOf(table, 14)).isEqualTo(Trouble.TABLE_FORMAT);
    }
    assertRefused(
        StateRefused.Reason.NEWER_FORMAT,
        () -> open(dir, RandomSlots.OWNER),
        "use the program that wrote it",
        "format_version 14");
  }

  @Test
  void aWrongBitInTheFormatOfATableIsDamage() throws IOException {
    Path dir = formatted();
    int _ = formatOf(files(dir, ".sst").getFirst(), Trouble.TABLE_FORMAT ^ 8);
    assertRefused(StateRefused.Reason.DAMAGED, () -> open(dir, RandomSlots.OWNER), "is damaged");
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aWrongBitInTheTypeOfAnyRecordOfTheManifestIsRefused() throws IOException {
    Path dir = formatted();
    Path manifest = dir.resolve(Files.readString(dir.resolve("CURRENT")).strip());
    byte[] sound = Files.readAllBytes(manifest);
    assertThat(sound.length).as("one block").isBetween(1, 32 << 10);
    ByteBuffer records = ByteBuffer.wrap(sound).order(ByteOrder.LITTLE_ENDIAN);
    for (int at = 0; at < sound.length; at += 7 + records.getShort(at + 4)) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        byte[] rotten = sound.clone();
        rotten[at + 6] ^= (byte) (1 << bit);
        Files.write(manifest, rotten);
        // RocksDB lists only the families before the damage. A replica repairs both cases.
        assertThatThrownBy(() -> open(dir, RandomSlots.OWNER))
            .isInstanceOfSatisfying(
                StateRefused.class,
                refused ->
                    assertThat(refused.reason())
                        .isIn(StateRefused.Reason.DAMAGED, StateRefused.Reason.UNFORMATTED));
      }
    }
  }

  /** Replaces it by {@code next}: it stands right before the last 8 bytes. */
  private static int formatOf(Path table, int next) throws IOException {
    byte[] bytes = Files.readAllBytes(table);
    ByteBuffer content = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    int present = content.getInt(bytes.length - 12);
    content.putInt(bytes.length - 12, next);
    Files.write(table, bytes);
    return present;
  }

  @Test
  void aLockFileThatCannotBeOpenedIsNotHeldByAnybody() throws IOException {
    Path dir = formatted();
    Files.delete(dir.resolve("LOCK"));
    Files.createDirectory(dir.resolve("LOCK"));
    assertThatThrownBy(() -> open(dir, RandomSlots.OWNER))
        .isInstanceOfSatisfying(
            StorageFailure.class,
            failure -> assertThat(failure.kind()).isEqualTo(StorageFailure.Kind.STORAGE))
        .hasMessageContaining("LOCK: ");
  }

  private static List<Path> files(Path dir, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  @Test
  void nothingSurvivesAClose() throws IOException {
    Path dir = formatted();
    long before = openFiles();
    int threads = Thread.activeCount();
    for (int i = 0; i < 40; i++) {
      try (RocksStateStore store = open(dir, RandomSlots.OWNER)) {
        assertThat(store.head().slot().slot()).isZero();
      }
    }
    assertThat(openFiles()).isLessThanOrEqualTo(before);
    // An executor counts as terminated a moment before its thread has exited.
    await().pollInSameThread().until(() -> Thread.activeCount() <= threads);
  }

  /** Of this process, under {@code dir}. */
  private long openFiles() throws IOException {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      return descriptors.filter(this::isOurs).count();
    }
  }

  private boolean isOurs(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).startsWith(parent.toRealPath());
    } catch (IOException e) {
      return false;
    }
  }

  private static void assertRefused(
      StateRefused.Reason reason, ThrowingCallable attempt, String... told) {
    assertThatThrownBy(attempt)
        .isInstanceOfSatisfying(
            StateRefused.class, refused -> assertThat(refused.reason()).isEqualTo(reason))
        .hasMessageContainingAll(told);
  }
}
