package dev.ordinal.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Interpreters that find the package in client/python. */
final class Python {
  static final Path PACKAGE = Page.PROJECT.resolve("client/python");

  /** It has the oldest libraries that the package supports. */
  static final String DEBIAN = "/usr/bin/python3";

  /** The shell command that lets any interpreter find the package. */
  static final String EXPORT =
      "export PYTHONPATH='%s/src' PYTHONDONTWRITEBYTECODE=1; ".formatted(PACKAGE);

  private static final String REQUIRED = "ORDINAL_PYTHON";
  private static final String ENVIRONMENT = "PYTHON_ENV";

  private Python() {}

  /** Skips the test where {@link #DEBIAN} lacks its libraries, unless they are required. */
  static void requireDebian() throws IOException, InterruptedException {
    ProcessBuilder probe = of(PACKAGE, DEBIAN, "-c", "import ordinal.store, botocore, pytest");
    assumeTrue(
        "required".equals(System.getenv(REQUIRED))
            || (Files.isExecutable(Path.of(DEBIAN)) && probe.start().waitFor() == 0),
        "skipped: needs python3-grpcio, python3-protobuf, python3-botocore and python3-pytest");
  }

  /** Returns the interpreter with new libraries, or skips the test. */
  static String recent() {
    LabScript.requireFolder(ENVIRONMENT, REQUIRED);
    return Objects.requireNonNull(System.getenv(ENVIRONMENT), ENVIRONMENT) + "/bin/python";
  }

  static ProcessBuilder of(Path folder, String interpreter, String... words) {
    ProcessBuilder python =
        Program.of(folder, "sh", "-c", EXPORT + "exec \"$0\" \"$@\"", interpreter);
    python.command().addAll(List.of(words));
    return python;
  }
}
