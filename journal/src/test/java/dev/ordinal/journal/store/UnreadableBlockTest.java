package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordOrigin;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key whose row cannot be read exists: no way to ask for it says anything else. */
class UnreadableBlockTest {
  private static final int KEYS = 2_000;
  private static final int LARGE_VALUES = 8;

  @TempDir Path parent;
  private final Random random = new Random(1);

  @Test
  void ofATableMakesNoKeyAbsent() throws IOException {
    Path dir = filled(KEYS, 500);
    spoil(largest(dir, ".sst"));
    assertNoKeyIsAbsent(dir, KEYS);
  }

  @Test
  void ofAFileOfLargeValuesMakesNoKeyAbsent() throws IOException {
    Path dir = filled(LARGE_VALUES, 64 << 10);
    spoil(largest(dir, ".blob"));
    assertNoKeyIsAbsent(dir, LARGE_VALUES);
  }

  @Test
  void aMissingFileOfLargeValuesMakesNoKeyAbsent() throws IOException {
    Path dir = filled(LARGE_VALUES, 64 << 10);
    Files.delete(largest(dir, ".blob"));
    assertNoKeyIsAbsent(dir, LARGE_VALUES);
  }

  /** As the scrubber reads it, and whoever receives or gives a state. */
  @Test
  void isFoundByReadingTheFiles() throws IOException {
    Path dir = filled(LARGE_VALUES, 64 << 10);
    try (RocksStateStore store = RocksStateStore.open(dir, RandomSlots.OWNER, StateMemory.SMALL)) {
      assertThat(store.tables()).contains(largest(dir, ".blob"), largest(dir, ".sst"));
      assertThat(store.tables()).allMatch(table -> TableFile.damage(table) == null);
    }
    assertThat(RocksStateStore.inspect(dir, RandomSlots.OWNER).slot().slot()).isEqualTo(1);

    Path values = largest(dir, ".blob");
    spoil(values);
    assertThat(TableFile.damage(values)).startsWith(values + ": checksum mismatch in blob record ");
    assertThatThrownBy(() -> RocksStateStore.inspect(dir, RandomSlots.OWNER))
        .isInstanceOf(StorageFailure.class)
        .hasMessageContaining(values.toString());
    byte[] bytes = Files.readAllBytes(values);
    Files.write(values, Arrays.copyOf(bytes, bytes.length - 1));
    assertThat(TableFile.damage(values)).isNotNull();
    Files.delete(values);
    assertThat(TableFile.damage(values)).isNull();
  }

  /** Asks twice: what failed is not remembered as something else. */
  private static void assertNoKeyIsAbsent(Path dir, int keys) {
    try (RocksStateStore store = RocksStateStore.open(dir, RandomSlots.OWNER, StateMemory.SMALL)) {
      for (int time = 0; time < 2; time++) {
        assertNoneIsAbsent(keys, key -> store.get(key, 1));
        assertNoneIsAbsent(keys, store::latest);
        assertNoneIsAbsent(keys, key -> first(store, key));
      }
    }
  }

  private static @Nullable Version first(RocksStateStore store, Key key) {
    ScanPage page = store.scan(new KeyRange(key, key.successor()), 1, new PageLimit(1, 1));
    return page.rows().isEmpty() ? null : page.rows().getFirst().version();
  }

  /** The others are read as before; at least one cannot be. */
  private static void assertNoneIsAbsent(int keys, Function<Key, @Nullable Version> ask) {
    List<StorageFailure> failures = new ArrayList<>();
    for (int i = 0; i < keys; i++) {
      try {
        assertThat(ask.apply(key(i))).as("key %d", i).isNotNull();
      } catch (StorageFailure e) {
        failures.add(e);
      }
    }
    assertThat(failures)
        .isNotEmpty()
        .allSatisfy(failure -> assertThat(failure.kind()).isEqualTo(StorageFailure.Kind.CORRUPT));
  }

  private Path filled(int keys, int valueBytes) {
    Path dir = parent.resolve("state");
    RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    try (RocksStateStore store = RocksStateStore.open(dir, RandomSlots.OWNER, StateMemory.SMALL)) {
      store.write(puts(store.head(), keys, valueBytes));
    }
    return dir;
  }

  /** The first slot, with one transaction that creates all keys. */
  private Changes puts(Head before, int keys, int valueBytes) {
    List<Effect> effects =
        IntStream.range(0, keys)
            .mapToObj(i -> new Effect(key(i), new KeyState.Stored(value(valueBytes)), 0))
            .toList();
    Digest digest = Digest.wrap(new byte[Digest.BYTES]);
    RecordOrigin origin = new RecordOrigin(1, 0, 0, 0);
    JournalRecord record = new JournalRecord(1, origin, List.of(), effects, digest, 0);
    Head after =
        new Head(
            before.history(),
            new Head.SlotTip(1, digest, digest),
            new Head.OrderTip(1, 0, digest, 0),
            before.horizon(),
            before.clock(),
            before.leasesMade(),
            before.sessionsOpened(),
            before.retention(),
            before.settings(),
            before.times());
    return new Changes(after, List.of(record), List.of(), List.of(), Map.of());
  }

  private static Key key(int i) {
    return Key.of("lock/%06d".formatted(i));
  }

  private Value value(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Value.wrap(bytes);
  }

  private static Path largest(Path dir, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files
          .filter(file -> file.toString().endsWith(suffix))
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow();
    }
  }

  /** As if a sector in the middle had got lost. */
  private static void spoil(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    for (int i = 0; i < 64; i++) {
      bytes[bytes.length / 2 + i] ^= (byte) 0xFF;
    }
    Files.write(file, bytes);
  }
}
