package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes one cgroup for each task. Docker puts the task's containers below it, so the kernel limits
 * their sum, and keeps their counters after they have ended.
 *
 * @param root where the cgroup file systems are mounted
 * @param isNested whether they lie where Docker puts containers, and not at the root
 */
record TaskCgroups(Kind kind, Path root, boolean isNested) {
  static final long PERIOD_MICROS = 100_000;
  static final long UNITS_A_CORE = 1_024;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Who writes the limits, and in which format. */
  enum Kind {
    V1,
    V2,
    SYSTEMD
  }

  /**
   * The size of a task.
   *
   * @param quotaMicros CPU time in each period; 0: no limit
   * @param memoryBytes 0: no limit
   * @param shares its weight among the tasks, in CPU units
   */
  record Size(long quotaMicros, long memoryBytes, long shares) {
    private static final long SHARES_MIN = 2;
    private static final long SHARES_MAX = 262_144;
    private static final long WEIGHT_MAX = 10_000;

    Size {
      shares = Math.clamp(shares, SHARES_MIN, SHARES_MAX);
    }

    /** The shares on the scale of cgroup v2, in proportion: a core has the default of 100. */
    long weight() {
      return Math.clamp(shares * 100 / UNITS_A_CORE, 1, WEIGHT_MAX);
    }

    boolean isLimited() {
      return quotaMicros > 0 || memoryBytes > 0;
    }
  }

  /**
   * Finds out how cgroups are made on this machine.
   *
   * @param driver the engine's cgroup driver
   * @return empty: this agent may not make cgroups that the engine would use
   */
  static Optional<TaskCgroups> of(String driver, Path root) {
    boolean isV2 = Files.exists(root.resolve("cgroup.controllers"));
    boolean isWritable =
        isV2
            ? Files.isWritable(root)
            : Files.isWritable(root.resolve("memory")) && Files.isWritable(root.resolve("cpu"));
    Optional<Kind> kind =
        switch (driver) {
          case "cgroupfs" -> Optional.of(isV2 ? Kind.V2 : Kind.V1);
          case "systemd" -> HostPrograms.find("systemctl").map(_ -> Kind.SYSTEMD);
          default -> Optional.empty();
        };
    return kind.filter(_ -> isWritable).map(known -> new TaskCgroups(known, root, false));
  }

  /** Returns those for tasks without a size. At the root, their small weights would starve them. */
  TaskCgroups nested() {
    return new TaskCgroups(kind, root, true);
  }

  /** Returns whether the operator has told Docker where containers belong. */
  static boolean hasEngineOwnParent() {
    try {
      return Files.readString(Path.of("/etc/docker/daemon.json")).contains("\"cgroup-parent\"");
    } catch (IOException none) {
      return false;
    }
  }

  CgroupCounters counters(String taskId) {
    String name = name(taskId);
    return CgroupCounters.at(
        root,
        kind == Kind.SYSTEMD
            ? name.substring(0, name.indexOf('-')) + ".slice/" + parent(taskId)
            : name);
  }

  /** The task's cgroup, as Docker's {@code CgroupParent}. */
  String parent(String taskId) {
    return kind == Kind.SYSTEMD ? name(taskId) + ".slice" : "/" + name(taskId);
  }

  /** In the name of a slice, a dash would open another level. */
  private String name(String taskId) {
    String nested = kind == Kind.SYSTEMD ? "system-ordinal_" : "docker/ordinal-";
    return (isNested ? nested : "ordinal-") + taskId.replace("-", "");
  }

  /** Makes the cgroup if it is missing, and sets its limits. */
  void limit(String taskId, Size size) throws IOException, InterruptedException {
    String name = name(taskId);
    switch (kind) {
      case V1 -> {
        set(root.resolve("memory").resolve(name), "memory.use_hierarchy", 1);
        set(root.resolve("memory").resolve(name), "memory.limit_in_bytes", size.memoryBytes());
        set(root.resolve("cpu").resolve(name), "cpu.cfs_period_us", PERIOD_MICROS);
        set(root.resolve("cpu").resolve(name), "cpu.cfs_quota_us", size.quotaMicros());
        set(root.resolve("cpu").resolve(name), "cpu.shares", size.shares());
      }
      case V2 -> {
        Path above = root;
        for (Path level : Path.of(name)) {
          Files.writeString(above.resolve("cgroup.subtree_control"), "+cpu +memory");
          above = Files.createDirectories(above.resolve(level));
        }
        set(root.resolve(name), "memory.max", size.memoryBytes());
        set(root.resolve(name), "cpu.weight", size.weight());
        set(root.resolve(name), "cpu.max", size.quotaMicros()); // The period is the default.
      }
      case SYSTEMD -> HostPrograms.run(setProperties(taskId, size), "", PATIENCE);
    }
  }

  List<String> setProperties(String taskId, Size size) {
    List<String> command =
        new ArrayList<>(List.of("systemctl", "set-property", "--runtime", parent(taskId)));
    if (size.memoryBytes() > 0) {
      command.add("MemoryMax=" + size.memoryBytes());
    }
    if (size.quotaMicros() > 0) {
      command.add("CPUQuota=" + Math.ceilDiv(size.quotaMicros() * 100, PERIOD_MICROS) + "%");
    }
    command.add("CPUWeight=" + size.weight());
    return command;
  }

  private static void set(Path group, String file, long value) throws IOException {
    if (value > 0) {
      Files.writeString(Files.createDirectories(group).resolve(file), Long.toString(value));
    }
  }

  /** Removes the cgroup, which must have no containers any more. */
  void remove(String taskId) throws IOException, InterruptedException {
    switch (kind) {
      case V1 -> {
        // Docker has made it in the hierarchies of all other controllers too.
        try (DirectoryStream<Path> hierarchies =
            Files.newDirectoryStream(root, Files::isDirectory)) {
          for (Path hierarchy : hierarchies) {
            Files.deleteIfExists(hierarchy.resolve(name(taskId)));
          }
        }
      }
      case V2 -> Files.deleteIfExists(root.resolve(name(taskId)));
      case SYSTEMD -> {
        for (List<String> command : removal(taskId)) {
          String _ = HostPrograms.run(command, "", PATIENCE);
        }
      }
    }
  }

  /** A reload of systemd would take their GPUs from running containers. */
  List<List<String>> removal(String taskId) {
    return List.of(
        List.of("systemctl", "stop", parent(taskId)),
        List.of("systemctl", "revert", "--no-reload", parent(taskId)));
  }
}
