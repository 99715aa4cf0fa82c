package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The formats of all kinds of cgroups. {@code DockerTaskIT} tries the kind of this machine. */
class TaskCgroupsTest {
  private static final TaskCgroups.Size SIZE = new TaskCgroups.Size(25_000, 1 << 20, 256);

  @TempDir private Path root;

  @Test
  void version1HasAHierarchyForEachLimit() throws Exception {
    Files.createDirectory(root.resolve("cpu"));
    Files.createDirectory(root.resolve("memory"));
    TaskCgroups.of("cgroupfs", root).orElseThrow().limit("a-b", SIZE);
    assertThat(root.resolve("cpu/ordinal-ab/cpu.cfs_quota_us")).hasContent("25000");
    assertThat(root.resolve("cpu/ordinal-ab/cpu.shares")).hasContent("256");
    assertThat(root.resolve("memory/ordinal-ab/memory.limit_in_bytes")).hasContent("1048576");
  }

  @Test
  void version2HasOneHierarchyAndSetsOnlyTheGivenLimits() throws Exception {
    Files.createFile(root.resolve("cgroup.controllers"));
    TaskCgroups.of("cgroupfs", root)
        .orElseThrow()
        .limit("ab", new TaskCgroups.Size(0, 4_096, 1_536));
    assertThat(root.resolve("ordinal-ab/memory.max")).hasContent("4096");
    assertThat(root.resolve("ordinal-ab/cpu.weight")).hasContent("150");
    assertThat(root.resolve("ordinal-ab/cpu.max")).doesNotExist();
  }

  @Test
  void systemdGetsOneSliceForATask() {
    assertThat(new TaskCgroups(TaskCgroups.Kind.SYSTEMD, root, false).setProperties("a-b", SIZE))
        .endsWith("ordinal-ab.slice", "MemoryMax=1048576", "CPUQuota=25%", "CPUWeight=25");
  }

  @Test
  void theEndOfATaskDoesNotReloadSystemd() {
    assertThat(new TaskCgroups(TaskCgroups.Kind.SYSTEMD, root, false).removal("a-b"))
        .filteredOn(command -> !command.contains("stop"))
        .isNotEmpty()
        .allMatch(command -> command.contains("--no-reload"));
  }

  @Test
  void thereAreNoneWithoutTheControllersOrADriver() throws Exception {
    assertThat(TaskCgroups.of("cgroupfs", root)).isEmpty();
    Files.createFile(root.resolve("cgroup.controllers"));
    assertThat(TaskCgroups.of("none", root)).isEmpty();
  }
}
