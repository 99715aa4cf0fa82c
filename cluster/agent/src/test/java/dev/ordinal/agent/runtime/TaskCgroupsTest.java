package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.MissingNode;

/** The formats of all kinds of cgroups. {@code DockerTaskIT} tries the kind of this machine. */
class TaskCgroupsTest {
  private static final TaskCgroups.Size SIZE = new TaskCgroups.Size(25_000, 1 << 20, 256);

  @TempDir private Path root;

  @Test
  void version1HasAHierarchyForEachLimit() throws Exception {
    Files.createDirectory(root.resolve("cpu"));
    Files.createDirectory(root.resolve("memory"));
    TaskCgroups.of("cgroupfs", "", root).orElseThrow().limit("a-b", SIZE);
    assertThat(root.resolve("cpu/ordinal_tasks/ab/cpu.cfs_quota_us")).hasContent("25000");
    assertThat(root.resolve("cpu/ordinal_tasks/ab/cpu.shares")).hasContent("256");
    assertThat(root.resolve("memory/ordinal_tasks/ab/memory.limit_in_bytes")).hasContent("1048576");
  }

  @Test
  void version2HasOneHierarchyAndSetsOnlyTheGivenLimits() throws Exception {
    Files.createFile(root.resolve("cgroup.controllers"));
    TaskCgroups.of("cgroupfs", "", root)
        .orElseThrow()
        .limit("ab", new TaskCgroups.Size(0, 4_096, 1_536));
    assertThat(root.resolve("ordinal_tasks/ab/memory.max")).hasContent("4096");
    assertThat(root.resolve("ordinal_tasks/ab/cpu.weight")).hasContent("150");
    assertThat(root.resolve("ordinal_tasks/ab/cpu.max")).doesNotExist();
  }

  @Test
  void systemdGetsOneSliceForATask() {
    String slice = new TaskCgroups(TaskCgroups.Kind.SYSTEMD, root, "ordinal_tasks-").parent("a-b");
    assertThat(Slices.setProperties(slice, SIZE))
        .endsWith("ordinal_tasks-ab.slice", "MemoryMax=1048576", "CPUQuota=25%", "CPUWeight=25");
  }

  @ParameterizedTest
  @CsvSource({"'', ordinal_tasks", "/site/docker/, site/docker/ordinal_tasks"})
  void tasksWithAndWithoutALimitShareOneParent(String ofEngine, String parent) throws Exception {
    Files.writeString(root.resolve("cgroup.controllers"), "cpu memory");
    TaskCgroups cgroups = TaskCgroups.of("cgroupfs", ofEngine, root).orElseThrow();
    cgroups.prepare(4_096);
    cgroups.limit("small", new TaskCgroups.Size(0, 4_096, 64));
    cgroups.limit("large", new TaskCgroups.Size(0, 0, 640));
    assertThat(root.resolve(parent, "cpu.weight")).hasContent("400");
    assertThat(root.resolve(parent, "small/cpu.weight")).hasContent("6");
    assertThat(root.resolve(parent, "large/cpu.weight")).hasContent("62");
  }

  @ParameterizedTest
  @CsvSource({
    "/site, 0::/system/containerd, /site",
    "site, 0::/system/containerd, /system/site",
    "site, 0::/, /site",
    "site, 4:memory:/system/containerd, /system/containerd/site"
  })
  void aRelativeParentStartsAtContainerd(String configured, String own, String resolved)
      throws Exception {
    Path process = Files.createDirectories(root.resolve("proc/7"));
    Files.writeString(process.resolve("cmdline"), "/usr/bin/containerd\0");
    Files.writeString(process.resolve("cgroup"), own + "\n");
    EngineSettings settings =
        new EngineSettings(List.of("--cgroup-parent", configured), MissingNode.getInstance());
    assertThat(CgroupParent.of(settings, root).resolved()).isEqualTo(resolved);
  }

  @Test
  void thereAreNoneWithoutTheControllersOrADriver() throws Exception {
    assertThat(TaskCgroups.of("cgroupfs", "", root)).isEmpty();
    Files.createFile(root.resolve("cgroup.controllers"));
    assertThat(TaskCgroups.of("none", "", root)).isEmpty();
  }
}
