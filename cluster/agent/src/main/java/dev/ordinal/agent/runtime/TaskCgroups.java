package dev.ordinal.agent.runtime;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Makes one cgroup for each task. Docker puts the task's containers below it, so the kernel limits
 * their sum, and keeps their counters after they have ended. They all have one parent, because a
 * weight counts only among siblings.
 *
 * @param root where the cgroup file systems are mounted
 * @param prefix what stands before the ID of a task in the name of its cgroup
 */
record TaskCgroups(Kind kind, Path root, String prefix) {
  static final long PERIOD_MICROS = 100_000;
  static final long UNITS_A_CORE = 1_024;
  private static final String ALL_TASKS = "ordinal_tasks";
  private static final String SLICE = ".slice";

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
   * @param above the engine's {@code cgroup-parent}, or nothing
   * @return empty: this agent may not make cgroups that the engine would use
   */
  static Optional<TaskCgroups> of(String driver, String above, Path root) {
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
    return kind.filter(_ -> isWritable)
        .map(known -> new TaskCgroups(known, root, prefix(known, above)));
  }

  private static String prefix(Kind kind, String above) {
    char separator = kind == Kind.SYSTEMD ? '-' : '/';
    String stem =
        CharMatcher.is(separator).trimFrom(kind == Kind.SYSTEMD ? above.replace(SLICE, "") : above);
    return (stem.isEmpty() ? "" : stem + separator) + ALL_TASKS + separator;
  }

  CgroupCounters counters(String taskId) {
    String name = name(taskId);
    if (kind != Kind.SYSTEMD) {
      return CgroupCounters.at(root, name);
    }
    StringBuilder above = new StringBuilder();
    for (int dash = name.indexOf('-'); dash > 0; dash = name.indexOf('-', dash + 1)) {
      above.append(name, 0, dash).append(SLICE + "/");
    }
    return CgroupCounters.at(root, above + parent(taskId));
  }

  /** The task's cgroup, as Docker's {@code CgroupParent}. */
  String parent(String taskId) {
    return forDocker(name(taskId));
  }

  /** The cgroup of all tasks, likewise. */
  String commonParent() {
    return forDocker(commonName());
  }

  private String forDocker(String name) {
    return kind == Kind.SYSTEMD ? name + SLICE : "/" + name;
  }

  private String commonName() {
    return prefix.substring(0, prefix.length() - 1);
  }

  /** In the name of a slice, a dash would open another level. */
  private String name(String taskId) {
    return prefix + taskId.replace("-", "");
  }

  /** Makes the cgroup of all tasks, which weighs this many CPU units against other programs. */
  void prepare(long shares) throws IOException, InterruptedException {
    if (kind == Kind.SYSTEMD) {
      Slices.OF_MACHINE.exemptFromShutdown(commonName());
    }
    make(commonName(), new Size(0, 0, shares));
  }

  /** Makes the cgroup if it is missing, and sets its limits. */
  void limit(String taskId, Size size) throws IOException, InterruptedException {
    make(name(taskId), size);
  }

  private void make(String name, Size size) throws IOException, InterruptedException {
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
          Files.writeString(above.resolve("cgroup.subtree_control"), controllers());
          above = Files.createDirectories(above.resolve(level));
        }
        set(root.resolve(name), "memory.max", size.memoryBytes());
        set(root.resolve(name), "cpu.weight", size.weight());
        set(root.resolve(name), "cpu.max", size.quotaMicros()); // The period is the default.
      }
      case SYSTEMD -> Slices.OF_MACHINE.limit(forDocker(name), size);
    }
  }

  /** A machine without the memory controller can still share its CPU. */
  private String controllers() throws IOException {
    return Files.readString(root.resolve("cgroup.controllers")).contains("memory")
        ? "+cpu +memory"
        : "+cpu";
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
      case SYSTEMD -> Slices.OF_MACHINE.remove(parent(taskId));
    }
  }
}
