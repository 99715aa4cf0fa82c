package dev.ordinal.cli;

import dev.ordinal.cli.extension.ClusterExtension;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A placeholder for a verb that the launcher runs itself or in another program. It exists for shell
 * completion and for suggestions after a typo.
 */
record OtherProgram(String name) implements Runnable {
  private static final List<String> NAMES =
      List.of(
          "console",
          "cert",
          "administrator",
          "format",
          "server",
          "ready",
          "backup",
          "etcd",
          "unsafe-recover",
          "webhook",
          "webhook-pod",
          "store-pod",
          "run",
          "chaos",
          "sim",
          "bench",
          "experiment",
          "build");

  /** The names of all such verbs that are installed. The launcher says which are missing. */
  static Stream<String> names() {
    List<String> missing = List.of(System.getProperty("ordinal.missing.verbs", "").split(",", -1));
    return Stream.concat(
        NAMES.stream().filter(name -> !missing.contains(name)),
        ClusterExtension.installed().stream().flatMap(cluster -> cluster.commands().stream()));
  }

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
