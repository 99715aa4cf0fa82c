package dev.ordinal.cloud;

import dev.ordinal.local.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the release whose programs are measured. */
final class LauncherOption {
  @Option(
      names = "--launcher",
      paramLabel = "FILE",
      description =
          "The script `ordinal` of another release. It starts the store, the managers and the"
              + " schedulers; the load and the agents stay the same. Default: this release.")
  private @Nullable Path script;

  Launcher launcher() {
    if (script == null) {
      return Launcher.ofThisProgram();
    } else if (!Files.isRegularFile(script) || !Files.isExecutable(script)) {
      throw new IllegalArgumentException(
          "--launcher must name the script `ordinal` of a release, but %s is no executable file"
              .formatted(script));
    }
    return new Launcher(List.of(script.toAbsolutePath().toString()), List.of());
  }
}
