package dev.ordinal.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A placeholder for a verb that the launcher runs itself or in another program. It exists for shell
 * completion and for suggestions after a typo.
 */
record OtherProgram(String name) implements Runnable {
  static final List<String> NAMES =
      List.of(
          "cert",
          "administrator",
          "format",
          "server",
          "ready",
          "backup",
          "etcd",
          "console",
          "unsafe-recover",
          "cloud",
          "manager",
          "agent",
          "cluster",
          "scheduler",
          "batch",
          "blox",
          "ecs-cli",
          "node",
          "run",
          "replay",
          "chaos",
          "sim",
          "bench",
          "experiment",
          "build");

  static CommandLine commandLine(String name) {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(new OtherProgram(name)).name(name);
    return new CommandLine(spec).setUnmatchedArgumentsAllowed(true);
  }

  @Override
  public void run() {
    throw new IllegalArgumentException(
        "'%s' must be the first word after ./ordinal".formatted(name));
  }
}
