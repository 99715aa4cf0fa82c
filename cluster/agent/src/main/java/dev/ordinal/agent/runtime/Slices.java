package dev.ordinal.agent.runtime;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sets up and removes slices of systemd. It never reloads systemd, which would take their GPUs from
 * running containers, and it gives systemd no cause to ask for a reload.
 *
 * @param run systemd's folder for settings that end with the boot
 */
record Slices(Path run) {
  static final Slices OF_MACHINE = new Slices(Path.of("/run/systemd"));

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String KEPT =
      """
      # The agent stops these tasks at a shutdown. By default, systemd would signal them first.
      [Unit]
      DefaultDependencies=no
      """;

  /** Keeps a shutdown from stopping the slice with this stem, and those in it. */
  void exemptFromShutdown(String stem) throws IOException {
    for (String units : List.of(stem, stem + "-")) {
      Path file = run.resolve("system", units + ".slice.d", "shutdown.conf");
      if (!Files.exists(file)) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, KEPT);
      }
    }
  }

  void limit(String slice, TaskCgroups.Size size) throws IOException, InterruptedException {
    String _ = HostPrograms.run(setProperties(slice, size), "", PATIENCE);
  }

  static List<String> setProperties(String slice, TaskCgroups.Size size) {
    List<String> command =
        new ArrayList<>(List.of("systemctl", "set-property", "--runtime", slice));
    if (size.memoryBytes() > 0) {
      command.add("MemoryMax=" + size.memoryBytes());
    }
    if (size.quotaMicros() > 0) {
      command.add(
          "CPUQuota=" + Math.ceilDiv(size.quotaMicros() * 100, TaskCgroups.PERIOD_MICROS) + "%");
    }
    command.add("CPUWeight=" + size.weight());
    return command;
  }

  /** After {@code systemctl revert}, systemd would call all its units outdated. */
  void remove(String slice) throws IOException, InterruptedException {
    String _ = HostPrograms.run(List.of("systemctl", "stop", slice), "", PATIENCE);
    Path settings = run.resolve("system.control", slice + ".d");
    if (Files.exists(settings)) {
      MoreFiles.deleteRecursively(settings, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
