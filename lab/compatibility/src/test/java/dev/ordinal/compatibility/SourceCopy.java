package dev.ordinal.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A Git repository with the project's files as they are now, with any edits. */
record SourceCopy(Path folder) {
  private static final String COPY =
      """
      set -o pipefail
      git -C "$0" ls-files -z --cached --others --exclude-standard -- "$@" |
        tar -C "$0" -c --null --ignore-failed-read -T - | tar -x
      git init --quiet
      """;

  private static final String COMMIT =
      """
      git add --all --force
      git -c user.name=test -c user.email= -c commit.gpgsign=false commit --quiet --message copy
      """;

  /** Copies these paths of the project to a new folder. */
  static SourceCopy of(Path folder, String... paths) throws IOException, InterruptedException {
    assumeTrue(Files.exists(Page.PROJECT.resolve(".git")), "skipped: needs a checkout of Git");
    SourceCopy copy = new SourceCopy(Files.createDirectories(folder));
    ProcessBuilder script = copy.command("bash", "-ec", COPY, Page.PROJECT.toString());
    script.command().addAll(List.of(paths));
    Program.run(0, script);
    copy.commit();
    return copy;
  }

  void commit() throws IOException, InterruptedException {
    Program.run(0, command("sh", "-ec", COMMIT));
  }

  /** The command gets the user's environment, which names the registries and the Docker engine. */
  ProcessBuilder command(String... words) {
    ProcessBuilder process = Program.of(folder, words);
    process.environment().putAll(System.getenv());
    process.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    process.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return process;
  }

  ProcessBuilder release(Path into) {
    return command(folder.resolve("packaging/scripts/release").toString(), into.toString());
  }
}
