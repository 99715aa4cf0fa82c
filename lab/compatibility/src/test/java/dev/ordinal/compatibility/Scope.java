package dev.ordinal.compatibility;

import dev.ordinal.local.Launcher;
import dev.ordinal.server.ServerMain;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.PlainJvm;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of the product that this build has, and that is therefore held against the releases. */
enum Scope {
  ALL,

  /** {@code mvn verify -Pstore} has neither the cluster half nor an archive. */
  STORE;

  private static final String PROPERTY = "ordinal.scope";

  static final Scope CURRENT = valueOf(System.getProperty(PROPERTY, ALL.name()));

  /** The commands that need the cluster half. */
  private static final Set<String> CLUSTER_COMMANDS =
      Set.of(
          "agent",
          "batch",
          "blox",
          "cloud",
          "cluster",
          "console",
          "ecs-cli",
          "experiment",
          "manager",
          "node",
          "replay",
          "run",
          "scheduler");

  private static final Pattern OF_A_COMMAND = Pattern.compile("\\w+ ordinal (\\S+)");

  private static final Pattern CLUSTER_RIGHT =
      Pattern.compile(
          "option ordinal access \\w+ --(agent|exec|schedule|team|use-.*|.*-(cluster|family))");

  /** Takes the first word after {@code ordinal}. */
  boolean hasCommand(String name) {
    return this == ALL || !CLUSTER_COMMANDS.contains(name);
  }

  /** Takes the name of a fact of a {@link Surface}. */
  boolean hasFact(String name) {
    Matcher command = OF_A_COMMAND.matcher(name);
    return this == ALL
        || !command.lookingAt()
        || (hasCommand(command.group(1)) && !CLUSTER_RIGHT.matcher(name).matches());
  }

  /** Starts replicas of this build. */
  Launcher replicas() {
    return this == ALL ? Ordinal.launcher() : PlainJvm.launcher(ServerMain.class);
  }

  /** Starts a class of these tests, in the same scope. */
  Launcher test(Class<?> main) {
    return PlainJvm.launcher(main, "-D" + PROPERTY + "=" + name());
  }
}
