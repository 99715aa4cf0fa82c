package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Reads what a cgroup and those below it use. The files and their units are those of the kernel's
 * admin-guide: cgroup-v2, cgroup-v1/cpuacct and cgroup-v1/memory.
 */
sealed interface CgroupCounters {
  /** Where the cgroup file systems are mounted. */
  Path ROOT = Path.of("/sys/fs/cgroup");

  UseCounters read() throws IOException;

  /** Empty if the cgroup is gone. */
  default Optional<UseCounters> tryRead() {
    try {
      return Optional.of(read());
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  /** Returns the cgroup with this relative path. */
  static CgroupCounters at(Path root, String path) {
    return Files.exists(root.resolve("cgroup.controllers"))
        ? new V2(root.resolve(path))
        : new V1(root.resolve("cpuacct").resolve(path), root.resolve("memory").resolve(path));
  }

  /** Finds the cgroup of a container by its first process, if the agent can see both. */
  static Optional<CgroupCounters> ofContainer(String id, long process) {
    try {
      return Pattern.compile(":/(.*" + Pattern.quote(id) + "[^/\n]*)")
          .matcher(KernelFile.read(Path.of("/proc/" + process, "cgroup")).text())
          .results()
          .map(line -> at(ROOT, line.group(1)))
          .filter(group -> group.tryRead().isPresent())
          .findFirst();
    } catch (IOException elsewhere) {
      return Optional.empty();
    }
  }

  /** Whether a process is in the cgroup of a container, or below it. */
  static boolean isInContainer(String id, long process) {
    try {
      return KernelFile.read(Path.of("/proc/" + process, "cgroup")).text().contains(id);
    } catch (IOException ended) {
      return false;
    }
  }

  /** Each controller has its own hierarchy. */
  record V1(Path cpu, Path memory) implements CgroupCounters {
    @Override
    public UseCounters read() throws IOException {
      long all = KernelFile.read(memory.resolve("memory.usage_in_bytes")).number();
      long cache = KernelFile.read(memory.resolve("memory.stat")).number("total_inactive_file ");
      return new UseCounters(
          KernelFile.read(cpu.resolve("cpuacct.usage")).number(),
          Math.max(0, all - cache),
          KernelFile.read(memory.resolve("memory.max_usage_in_bytes")).number());
    }
  }

  /** One folder has all files. */
  record V2(Path folder) implements CgroupCounters {
    /** The kernel counts this also without a controller. */
    long cpuNanos() throws IOException {
      return TimeUnit.MICROSECONDS.toNanos(
          KernelFile.read(folder.resolve("cpu.stat")).number("usage_usec "));
    }

    @Override
    public UseCounters read() throws IOException {
      if (!Files.exists(folder.resolve("memory.current"))) {
        return new UseCounters(cpuNanos(), 0, 0);
      }
      long all = KernelFile.read(folder.resolve("memory.current")).number();
      long cache = KernelFile.read(folder.resolve("memory.stat")).number("inactive_file ");
      Path peak = folder.resolve("memory.peak"); // Older kernels lack it.
      return new UseCounters(
          cpuNanos(),
          Math.max(0, all - cache),
          Files.exists(peak) ? KernelFile.read(peak).number() : 0);
    }
  }
}
