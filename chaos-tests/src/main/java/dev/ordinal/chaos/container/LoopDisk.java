package dev.ordinal.chaos.container;

import static org.awaitility.Awaitility.await;

import dev.ordinal.local.HostCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An ext4 file system in a file, mounted on this machine, that can lose its power: then it forgets
 * what nobody synced, and refuses everything until it is mounted anew.
 */
final class LoopDisk implements AutoCloseable {
  /** Sparse: only what is written takes space. */
  private static final long BYTES = 4L << 30;

  /** Of the file system's own syncs, which should not save what replicas forgot to. */
  private static final int SECONDS_BETWEEN_COMMITS = 600;

  private static final Duration BUSY_MAX = Duration.ofSeconds(20);

  private final Path image;
  private final Path mountPoint;
  private boolean mounted;
  private boolean powerless;

  private LoopDisk(Path image, Path mountPoint) {
    this.image = image;
    this.mountPoint = mountPoint;
  }

  /** Makes an empty one in {@code image}, and mounts it at {@code mountPoint}. */
  static LoopDisk create(Path image, Path mountPoint) {
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(BYTES);
      Files.createDirectories(mountPoint);
    } catch (IOException e) {
      throw new UncheckedIOException("no disk in " + image, e);
    }
    HostCommand.run("mkfs.ext4", "-q", "-m", "0", image.toString());
    LoopDisk disk = new LoopDisk(image, mountPoint);
    disk.mount();
    return disk;
  }

  private void mount() {
    String options = "loop,commit=" + SECONDS_BETWEEN_COMMITS;
    HostCommand.run("mount", "-o", options, image.toString(), mountPoint.toString());
    mounted = true;
    powerless = false;
  }

  /**
   * Whoever used it a moment ago may still hold it; so does, for a moment, every container that
   * starts now, since it begins with all mounts of this machine. Mounted anew before they let go,
   * it would be the same file system again, without power.
   */
  private void unmount() {
    await(mountPoint + " to be free")
        .atMost(BUSY_MAX)
        .ignoreException(IllegalStateException.class)
        .untilAsserted(() -> HostCommand.run("umount", mountPoint.toString()));
    mounted = false;
    await("nobody to hold " + image)
        .atMost(BUSY_MAX)
        .until(() -> HostCommand.run("losetup", "--associated", image.toString()).isBlank());
  }

  /** From now on everything on it fails; what was not synced is lost. */
  void cutPower() {
    PowerCut.of(mountPoint);
    powerless = true;
  }

  /** Mounts it again after {@link #cutPower}; whoever used it must have ended. */
  void restorePower() {
    if (powerless) {
      unmount();
      mount();
    }
  }

  @Override
  public void close() {
    if (mounted) {
      unmount();
    }
  }
}
