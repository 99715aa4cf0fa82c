package dev.ordinal.agent.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogSource;
import dev.ordinal.manager.logs.OutputRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class OutputStoreTest {
  private static final int KIB = 1 << 10;
  private static final OutputLimits LIMITS = new OutputLimits(400 * KIB, 600 * KIB);
  private static final String KIB_LINE = "x".repeat(KIB - 1) + "\n";

  @TempDir private Path folder;
  private OutputStore store;

  @BeforeEach
  void startAgent() {
    store = new OutputStore(folder, LIMITS);
  }

  private static void append(ContainerLog log, LogSource source, long second, String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    log.append(
        new OutputBatch().add(source, Instant.ofEpochSecond(second), bytes, 0, bytes.length));
  }

  /** Runs a container that writes each text as one chunk, a second after the one before. */
  private void run(String task, List<String> texts) throws InterruptedException {
    store
        .startCopier(
            task,
            "c",
            log -> {
              for (int i = 0; i < texts.size(); i++) {
                append(log, LogSource.STDOUT, i + 1, texts.get(i));
              }
            })
        .join();
  }

  private ReadableLog log(String task) {
    return store.find(task, "c").orElseThrow();
  }

  private List<String> read(String task, long from) throws IOException {
    List<String> lines = new ArrayList<>();
    for (var some = log(task).read(from); !some.isEmpty(); ) {
      some.forEach(entry -> lines.add(new String(entry.bytes(), ISO_8859_1)));
      some = log(task).read(some.getLast().position());
    }
    return lines;
  }

  private long diskBytes() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  @Test
  void anyBytesComeBackAcrossRotationsAndRestarts() throws Exception {
    Random random = new Random(1);
    StringBuilder all = new StringBuilder();
    for (int agent = 0; agent < 3; agent++) {
      startAgent();
      for (int start = 0; start < 2; start++) {
        byte[] bytes = new byte[random.nextInt(40 * KIB)];
        random.nextBytes(bytes);
        run("t", List.of(new String(bytes, ISO_8859_1), "y".repeat(17 * KIB)));
        all.append(new String(bytes, ISO_8859_1)).append("y".repeat(17 * KIB));
      }
    }
    assertThat(read("t", 0)).allMatch(line -> line.length() <= LogEntry.BYTES_MAX);
    assertThat(String.join("", read("t", 0))).isEqualTo(all.toString());
  }

  @Test
  void tailAndSinceFindTheirLinesInAnyFile() throws Exception {
    List<String> lines = IntStream.range(0, 150).mapToObj(i -> i + KIB_LINE).toList();
    run("t", lines);
    ReadableLog log = log("t");
    for (int count = 0; count <= lines.size(); count++) {
      List<String> last = lines.subList(lines.size() - count, lines.size());
      var tail = new OutputRequest.Tail(count, Long.MAX_VALUE);
      assertThat(read("t", log.startOfLast(tail, log.end()))).isEqualTo(last);
      assertThat(read("t", log.positionAt((lines.size() - count + 1) * 1_000L))).isEqualTo(last);
    }
    assertThat(read("t", log.startOfLast(new OutputRequest.Tail(99, 3 * KIB), log.end())))
        .isEqualTo(lines.subList(148, 150));
  }

  @Test
  void aFloodKeepsItsNewestOutputAndSaysWhatWasDropped() throws Exception {
    run("quiet", List.of("clue\n"));
    run("flood", Collections.nCopies(5_000, KIB_LINE));
    run("flood", List.of("end\n"));
    List<String> lines = read("flood", 0);
    long dropped = (5_002L - lines.size()) * KIB;
    assertThat(lines.getFirst()).startsWith(dropped + " bytes of output were dropped here");
    assertThat(lines).hasSizeGreaterThan(200).endsWith("end\n");
    assertThat(diskBytes()).isLessThan(LIMITS.containerBytes());
    assertThat(read("quiet", 0)).containsExactly("clue\n");
  }

  @Test
  void atTheLimitOfTheAgentFloodsPayFirstAndThenTheOldestTasks() throws Exception {
    run("quiet", List.of("clue\n"));
    for (int i = 0; i < 4; i++) {
      run("flood" + i, Collections.nCopies(1_000, KIB_LINE));
    }
    assertThat(diskBytes()).isLessThan(LIMITS.totalBytes());
    assertThat(read("quiet", 0)).containsExactly("clue\n");
    for (int i = 0; i < 100; i++) {
      run("short" + i, List.of());
    }
    assertThat(store.tasks()).hasSizeLessThan(40).contains("short99").doesNotContain("quiet");
    assertThat(folder.toFile().list()).containsExactlyInAnyOrderElementsOf(store.tasks());
  }

  @Test
  void aCrashInTheMiddleOfAWriteLosesOnlyThatWrite() throws Exception {
    run("t", List.of("one\n", "two\n"));
    try (var data = new RandomAccessFile(store.latest("t", "c").toFile(), "rw")) {
      data.setLength("one\ntw".length());
    }
    Files.write(
        folder.resolve("t/c/" + "0".repeat(18) + ".idx"), new byte[20], StandardOpenOption.APPEND);
    startAgent();
    run("t", List.of("three\n"));
    assertThat(read("t", 0)).containsExactly("one\n", "three\n");
  }

  @Test
  void whatTheDiskRefusesIsCountedAndTold() throws Exception {
    Files.writeString(folder.resolve("t"), "in the way");
    run("t", List.of("lost\n"));
    assertThat(log("t").pendingLoss().orElseThrow().text())
        .startsWith("5 bytes of output are lost");
    Files.delete(folder.resolve("t"));
    run("t", List.of("kept\n"));
    assertThat(read("t", 0)).hasSize(2).endsWith("kept\n").first().asString().contains("are lost");
    assertThat(log("t").pendingLoss()).isEmpty();
  }

  @Test
  void aReaderThatIsOvertakenByRotationAccountsForEveryByte() throws Exception {
    Thread writer =
        store.startCopier(
            "t",
            "c",
            log ->
                IntStream.range(0, 5_000).forEach(_ -> append(log, LogSource.STDERR, 1, KIB_LINE)));
    ReadableLog log = log("t");
    long position = 0;
    while (log.awaitMore(position)) {
      for (LogEntry entry : log.read(position)) {
        String expected =
            entry.source() == LogSource.NOTICE ? (entry.position() - position) + " bytes" : "xxx";
        assertThat(entry.text()).startsWith(expected);
        position = entry.position();
      }
    }
    writer.join();
    assertThat(position).isEqualTo(5_000L * KIB);
  }
}
