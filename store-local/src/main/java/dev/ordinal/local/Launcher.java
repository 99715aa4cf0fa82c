package dev.ordinal.local;

import java.util.ArrayList;
import java.util.List;

/**
 * The command that starts a verb of {@code ordinal} in a new process.
 *
 * @param words the command that the verb and its arguments follow
 * @param serverOptions extra options for replicas
 */
public record Launcher(List<String> words, List<String> serverOptions) {
  private static final String VARIABLE = "ORDINAL_LAUNCHER";

  public Launcher {
    words = List.copyOf(words);
    serverOptions = List.copyOf(serverOptions);
    if (words.isEmpty()) {
      throw new IllegalArgumentException("a launcher needs a command");
    }
  }

  /** The launcher script that started this program. It chooses the JVM flags of every verb. */
  public static Launcher ofThisProgram() {
    String script = System.getenv(VARIABLE);
    if (script == null) {
      throw new IllegalStateException(
          VARIABLE + " is not set: start this program with the script ordinal, which sets it");
    }
    return new Launcher(List.of(script), List.of());
  }

  /** The JVM that runs this code, with its class path and some of {@code jvmOptions}; for tests. */
  public static Launcher ofThisJvm(String mainClass, List<String> jvmOptions) {
    List<String> words = new ArrayList<>();
    words.add(ProcessHandle.current().info().command().orElse("java"));
    words.addAll(jvmOptions);
    words.add("-cp");
    words.add(System.getProperty("java.class.path"));
    words.add(mainClass);
    return new Launcher(words, List.of());
  }

  /** The same, with these options for replicas. */
  public Launcher serving(String... options) {
    return new Launcher(words, List.of(options));
  }

  /**
   * The same, for processes that ignore SIGINT. A terminal sends Ctrl-C to a program's children
   * too, so only then can the program choose when they stop.
   */
  public Launcher ignoringCtrlC() {
    List<String> wrapped = new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "sh"));
    wrapped.addAll(words);
    return new Launcher(wrapped, serverOptions);
  }

  /** Whether it starts the very programs that this JVM has on its class path. */
  boolean isOfThisProgram() {
    return words.size() == 1 && words.getFirst().equals(System.getenv(VARIABLE));
  }

  /** The whole command for a verb and its arguments. */
  public List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>(words);
    command.addAll(arguments);
    return command;
  }
}
