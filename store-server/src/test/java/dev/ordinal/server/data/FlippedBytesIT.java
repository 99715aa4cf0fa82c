package dev.ordinal.server.data;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Guard;
import dev.ordinal.proto.store.v1.Transaction;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.peer.BootHistory;
import dev.ordinal.server.replica.LogReplay;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A wrong byte in any file of a replica changes no answer and no verdict: the replica says what is
 * wrong, and then it heals itself, or ends if it is alone with what was lost.
 */
@Tag("store")
class FlippedBytesIT {
  private static final int LOCKS = 60;
  private static final int LOCK_CHARS = 500;
  private static final int LARGE_CHARS = 40_000;
  private static final int FLIPS_PER_KIND = 4;

  /** A start that finds damage, one that mends it, and one that finds what that did not reach. */
  private static final int LIVES_MAX = 4;

  @TempDir private static Path folder;
  private static final Map<String, String> CONTENT = new TreeMap<>();
  private static Path intact = Path.of("");
  private static UUID cluster = new UUID(0, 0);
  private static @Nullable Digest digest;

  /** Two starts leave rows in tables and in write-ahead files of both databases. */
  @BeforeAll
  static void fill() {
    Random random = new Random(1);
    try (TestCluster store = TestCluster.start(folder.resolve("filled"), 1)) {
      for (int i = 0; i < LOCKS; i++) {
        if (i == LOCKS / 2) {
          store.stop(1);
          store.start(1);
        }
        String key = "lock/%03d".formatted(i);
        String value = text(random, i % 10 == 0 ? LARGE_CHARS : LOCK_CHARS);
        CONTENT.put(key, value);
        int leader = store.awaitLeader();
        var _ = store.stub(leader).commit(commit(transaction(put(key, value))));
      }
      digest = store.server(1).replica().journal().digestAt(LOCKS);
      // The log alone need not know of the last write that it is decided.
      var _ = store.stub(1).commit(commit(transaction(put("last", ""))));
      intact = store.dir(1);
      cluster = store.id();
    }
  }

  private static String text(Random random, int length) {
    return random
        .ints(length, 'a', 'z' + 1)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  @TestFactory
  Stream<DynamicTest> changeNoAnswer() throws IOException {
    Map<String, List<Path>> kinds;
    try (Stream<Path> files = Files.walk(intact)) {
      kinds =
          files
              .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
              .map(intact::relativize)
              .collect(
                  Collectors.groupingBy(
                      file -> file.toString().replaceAll("[0-9]+", "N"),
                      TreeMap::new,
                      Collectors.toList()));
    }
    assertThat(kinds)
        .containsKeys("identity", "log/mark", "log/db/N.log", "log/db/N.sst", "log/db/MANIFEST-N")
        .containsKeys("state/N.sst", "state/N.blob", "state/MANIFEST-N", "state/CURRENT");
    return kinds.entrySet().stream()
        .map(kind -> DynamicTest.dynamicTest(kind.getKey(), () -> flipSome(kind.getValue())));
  }

  private static void flipSome(List<Path> files) throws IOException {
    for (int seed = 0; seed < FLIPS_PER_KIND; seed++) {
      Random random = new Random(seed);
      Path dir = folder.resolve("flipped");
      Folders.delete(dir);
      copy(intact, dir);
      Path file = dir.resolve(files.get(random.nextInt(files.size())).toString());
      byte[] content = Files.readAllBytes(file);
      int at = random.nextInt(content.length);
      content[at] ^= (byte) random.nextInt(1, 256);
      Files.write(file, content);
      live(dir, "byte %d of %s, seed %d".formatted(at, file, seed));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path path : all.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }

  /** Starts until all is well, or the replica gives up and says why. */
  private static void live(Path dir, String flipped) {
    RuntimeException last = null;
    for (int life = 0; life < LIVES_MAX; life++) {
      last = failureOfOneLife(dir);
      if (last == null) {
        return;
      }
      String said = String.valueOf(last.getMessage());
      assertThat(said).as(flipped).contains(dir.toString());
      Part damaged = Part.damagedBy(last);
      if (damaged == null || said.contains("no other member is known")) {
        assertThat(ServerExit.of(last))
            .as("%s: %s", flipped, last)
            .isIn(ServerExit.DAMAGED, ServerExit.STATE_DAMAGED, ServerExit.USAGE);
        return;
      }
      new DamageMarkers(dir).note(damaged, said);
    }
    throw new AssertionError(flipped + " is never mended", last);
  }

  /** What a server does with its disk, from the start to a verdict. */
  private static @Nullable RuntimeException failureOfOneLife(Path dir) {
    ServerConfig.Node node = new ServerConfig.Node(dir, 1, cluster);
    try {
      new Repair(dir, _ -> {}).run();
      try (DataFolder data = new DataFolder(node, StateMemory.SMALL, Stores.DIRECT, _ -> {})) {
        assertThat(data.profile()).isEqualTo(Profile.SMALL);
        assertThat(BootHistory.note(data.bootHistory(), data.log().boot(), 0)).isNotEmpty();
        readAll(data.log(), data.recovered());
        LogReplay.run(data.journal(), data.log(), data.recovered());
        check(data.journal());
        return null;
      }
    } catch (RuntimeException e) {
      return e;
    }
  }

  private static void readAll(LogStore log, RecoveredState recovered) {
    long from = log.base().slot() + 1;
    assertThat(log.read(from, recovered.decided(), Long.MAX_VALUE))
        .hasSize((int) (recovered.decided() - from + 1));
  }

  private static void check(Journal journal) {
    assertThat(journal.digestAt(LOCKS)).isNotNull().isEqualTo(digest);
    CONTENT.forEach((key, value) -> {
      KeyState expected = new KeyState.Stored(Value.of(value));
      assertThat(journal.reader().get(Key.of(key), LOCKS))
          .as(key)
          .isNotNull()
          .extracting(Version::state)
          .isEqualTo(expected);
    });
    List<Command> thefts =
        CONTENT.keySet().stream().map(FlippedBytesIT::theft).map(CommandCodec::decode).toList();
    Head present = journal.head();
    List<Outcome> outcomes =
        journal.apply(present.slot().slot() + 1, present.slot().digest(), thefts, 0);
    assertThat(outcomes).hasSize(LOCKS).allMatch(Outcome.Refused.class::isInstance);
  }

  /** Takes a lock if nobody holds it. */
  private static byte[] theft(String key) {
    Transaction.Builder theft = transaction(put(key, "thief"));
    theft.getGroupsBuilder(0).addGuards(Guard.newBuilder().setKey(bytes(key)).setExists(false));
    return CommandCodec.submit(theft.build().toByteString());
  }
}
