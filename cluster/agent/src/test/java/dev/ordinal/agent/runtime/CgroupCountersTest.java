package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.SamplePayloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CgroupCountersTest {
  @TempDir private Path root;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }

  @Test
  void versionOneHasNanosecondsAndNamesTheCacheOfAllLevelsTotal() throws IOException {
    write("cpuacct/t/cpuacct.usage", "5000");
    write("memory/t/memory.usage_in_bytes", "100");
    write("memory/t/memory.max_usage_in_bytes", "170");
    write("memory/t/memory.stat", "inactive_file 1\ntotal_inactive_file 40\ntotal_active_file 2");

    assertThat(CgroupCounters.at(root, "t").tryRead()).contains(new UseCounters(5_000, 60, 170));
    assertThat(CgroupCounters.at(root, "gone").tryRead()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "V2, ordinal_tasks/, ordinal_tasks/ab",
    "SYSTEMD, a-b-, a.slice/a-b.slice/a-b-ab.slice",
    "V2, ordinal-, ordinal-ab",
    "V2, docker/ordinal-, docker/ordinal-ab",
    "SYSTEMD, ordinal-, ordinal.slice/ordinal-ab.slice",
    "SYSTEMD, system-ordinal_, system.slice/system-ordinal_ab.slice"
  })
  void versionTwoHasMicrosecondsAndMayLackThePeak(TaskCgroups.Kind kind, String prefix, String path)
      throws IOException {
    write("cgroup.controllers", "cpu memory");
    CgroupCounters counters = new TaskCgroups(kind, root, prefix).counters("a-b");
    write(path + "/cpu.stat", "usage_usec 5\nuser_usec 3\nsystem_usec 2");
    assertThat(counters.tryRead())
        .as("without the controller of memory")
        .contains(new UseCounters(5_000, 0, 0));

    write(path + "/memory.current", "100");
    write(path + "/memory.stat", "anon 50\nactive_file 20\ninactive_file 30");
    assertThat(counters.tryRead()).contains(new UseCounters(5_000, 70, 0));

    write(path + "/memory.peak", "170");
    assertThat(counters.tryRead()).contains(new UseCounters(5_000, 70, 170));
  }

  @Test
  void theStatisticsOfDockerHaveTheNamesOfEitherVersion() {
    assertThat(ofDocker("'usage': 100, 'stats': {'inactive_file': 30}"))
        .contains(new UseCounters(7, 70, 0));
    assertThat(ofDocker("'usage': 100, 'max_usage': 170, 'stats': {'total_inactive_file': 40}"))
        .contains(new UseCounters(7, 60, 170));
    assertThat(ofDocker("")).isEmpty();
  }

  @Test
  void aKnownPeakIsNeverBelowThePresentMemory() {
    UseCounters grownBetweenReads = ofDocker("'usage': 100, 'max_usage': 89").orElseThrow();
    assertThat(grownBetweenReads.peakBytes()).isEqualTo(100);
    assertThat(grownBetweenReads.plus(grownBetweenReads).peakBytes()).isEqualTo(200);
  }

  private static Optional<UseCounters> ofDocker(String memory) {
    return UseCounters.ofDocker(
        SamplePayloads.json(
            "{'cpu_stats': {'cpu_usage': {'total_usage': 7}}, 'memory_stats': {%s}}"
                .formatted(memory)));
  }
}
