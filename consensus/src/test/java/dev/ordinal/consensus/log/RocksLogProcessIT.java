package dev.ordinal.consensus.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.entry.LoggedEntry;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a log keeps after its process was killed or its disk filled up. */
@Tag("store")
class RocksLogProcessIT {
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
  void aKilledProcessLosesNothingThatWasDurable() throws Exception {
    long durable = 0;
    for (int kill = 1; kill <= 3; kill++) {
      Process writer = startWriter("exec", false);
      try (BufferedReader said = writer.inputReader()) {
        for (int lines = 200 * kill; lines > 0; lines--) {
          durable = Long.parseLong(said.readLine());
        }
        writer.toHandle().destroyForcibly(); // leaves its last words readable
        writer.waitFor();
        durable = Math.max(durable, said.lines().mapToLong(Long::parseLong).max().orElse(0));
      }
      assertThat(groupsOnDisk()).isGreaterThanOrEqualTo(durable);
    }
  }

  @Test
  void aFullDiskEndsTheLogAndKeepsWhatWasDurable() throws Exception {
    Process writer = startWriter("ulimit -f 40000; exec", true);
    List<String> said = writer.inputReader().lines().toList();

    assertThat(writer.waitFor()).isZero();
    assertThat(said.get(said.size() - 2)).startsWith("STORAGE cannot write group");
    assertThat(said.getLast()).startsWith("refused the log failed before: cannot write group");
    int durable = said.size() - 2;
    assertThat(durable).isGreaterThan(10);
    try (LogStore log = openUsable()) {
      List<LoggedEntry> read = log.read(1, Long.MAX_VALUE, Long.MAX_VALUE);
      assertThat(read).hasSizeGreaterThanOrEqualTo(durable);
      read.forEach(logged ->
          assertThat(logged.entry().payload())
              .isEqualTo(GroupWriter.payload(logged.slot(), 512 << logged.slot())));
    }
  }

  private LogStore openUsable() {
    return switch (RocksLog.open(dir)) {
      case Opened.Clean clean -> clean.log();
      case Opened.Torn torn -> torn.log();
      case Opened.Damaged(String reason) -> throw new AssertionError(reason);
    };
  }

  /** Opens, reads everything, and answers how many groups there are. */
  private long groupsOnDisk() {
    try (LogStore log = openUsable()) {
      long base = log.base().slot();
      List<LoggedEntry> read = log.read(base + 1, Long.MAX_VALUE, Long.MAX_VALUE);
      read.forEach(logged ->
          assertThat(logged.entry().payload())
              .isEqualTo(GroupWriter.payload(logged.slot(), GroupWriter.sizeOf(logged.slot()))));
      assertThat(base % GroupWriter.BASE_STEP).isZero();
      assertThat(read).hasSizeBetween(1, 2 * (int) GroupWriter.BASE_STEP);
      return base + read.size();
    }
  }

  private Process startWriter(String prefix, boolean growing) throws IOException {
    List<String> java = new ArrayList<>();
    java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
    java.add("-XX:TieredStopAtLevel=1");
    java.add("-Djava.io.tmpdir=" + temporary);
    java.addAll(List.of("-cp", System.getProperty("java.class.path")));
    java.addAll(List.of(GroupWriter.class.getName(), dir.toString(), String.valueOf(growing)));
    return new ProcessBuilder(inShell(prefix, java))
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  private static List<String> inShell(String prefix, List<String> command) {
    List<String> shell = new ArrayList<>(List.of("bash", "-c", prefix + " \"$@\"", "bash"));
    shell.addAll(command);
    return shell;
  }
}
