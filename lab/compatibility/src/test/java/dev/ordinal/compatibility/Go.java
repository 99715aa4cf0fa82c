package dev.ordinal.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.testbed.Program;
import java.nio.file.Path;
import java.util.List;

/** Runs the Go of .ci/install, which finds the module in client/go. */
final class Go {
  static final Path MODULE = Page.PROJECT.resolve("client/go");

  private static final String TOOLS = "GO_TOOLS";

  private Go() {}

  /** Skips the test where Go is not installed, unless it is required. */
  static void require() {
    assumeTrue(
        System.getenv(TOOLS) != null || "required".equals(System.getenv("ORDINAL_GO")),
        "skipped: the tests of the Go client, because GO_TOOLS does not name a folder with Go");
  }

  /** The command gets the user's environment, which has Go's build cache. */
  static ProcessBuilder of(Path folder, String... words) {
    ProcessBuilder go = Program.of(folder, MODULE.resolve("with-go").toString());
    go.command().addAll(List.of(words));
    go.environment().putAll(System.getenv());
    go.environment().keySet().removeIf(name -> name.startsWith("ORDINAL_"));
    return go;
  }
}
