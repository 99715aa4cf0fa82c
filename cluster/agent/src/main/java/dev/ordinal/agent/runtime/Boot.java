package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The present boot of this machine. */
public final class Boot {
  /** Empty on a system that does not tell. */
  public static final String ID = readId();

  /** The label of a container with the ID of the boot in which it was created. */
  static final String LABEL = "ordinal.boot";

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private Boot() {}

  private static String readId() {
    try {
      return KernelFile.read(Path.of("/proc/sys/kernel/random/boot_id")).text().strip();
    } catch (IOException unknown) {
      return "";
    }
  }

  /** Whether it began after this time. The clock may have been set since, so prefer the ID. */
  static boolean isAfter(Instant time) {
    try {
      return KernelFile.read(Path.of("/proc/stat")).number("btime ") > time.getEpochSecond();
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Whether systemd is shutting the machine down. */
  static boolean isEnding() throws InterruptedException {
    if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
      return false;
    }
    try {
      return HostPrograms.run(List.of("systemctl", "show", "--property=SystemState"), "", PATIENCE)
          .endsWith("=stopping");
    } catch (IOException unknown) {
      return false;
    }
  }
}
