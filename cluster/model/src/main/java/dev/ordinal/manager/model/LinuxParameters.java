package dev.ordinal.manager.model;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a container that concern the Linux kernel. Null means Docker's default.
 *
 * @param sharedMemorySize MiB of {@code /dev/shm}
 * @param maxSwap MiB of swap, in addition to the container's memory
 * @param swappiness 0 to 100
 */
public record LinuxParameters(
    @Nullable KernelCapabilities capabilities,
    @Nullable List<Device> devices,
    @Nullable Boolean initProcessEnabled,
    @Nullable Integer sharedMemorySize,
    @Nullable List<Tmpfs> tmpfs,
    @Nullable Integer maxSwap,
    @Nullable Integer swappiness) {

  /** Capabilities that are added to Docker's default set, or dropped from it. */
  public record KernelCapabilities(@Nullable List<String> add, @Nullable List<String> drop) {}

  /**
   * A device of the instance that the container can use.
   *
   * @param permissions of {@code read}, {@code write} and {@code mknod}; null: all
   */
  public record Device(
      String hostPath, @Nullable String containerPath, @Nullable List<String> permissions) {
    public Device {
      Objects.requireNonNull(hostPath, "hostPath");
    }
  }

  /** A file system in memory, of {@code size} MiB. */
  public record Tmpfs(String containerPath, int size, @Nullable List<String> mountOptions) {
    public Tmpfs {
      Objects.requireNonNull(containerPath, "containerPath");
    }
  }
}
