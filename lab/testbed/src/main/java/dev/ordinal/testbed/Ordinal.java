package dev.ordinal.testbed;

import dev.ordinal.local.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Starts verbs through the launcher of the {@link Archive}. They are set up for a short life,
 * unless {@code -Dordinal.measure=true} asks for the flags that users get.
 */
public final class Ordinal {
  private Ordinal() {}

  /** Whether this run is for figures. */
  public static boolean isMeasured() {
    return Boolean.getBoolean("ordinal.measure");
  }

  /** Returns the launcher script. Its callers add the {@link #variables}. */
  public static Path script() {
    return Archive.home().resolve("ordinal");
  }

  /** Lets commands in {@code folder} call {@code ./ordinal}. */
  public static void linkInto(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve("ordinal"));
    Files.createSymbolicLink(folder.resolve("ordinal"), script());
  }

  /** Returns the environment variables for the launcher, which give all JVMs these options. */
  public static Map<String, String> variables(String... jvmOptions) {
    Map<String, String> variables = new TreeMap<>();
    List<String> options = new ArrayList<>(List.of(jvmOptions));
    if (!isMeasured()) {
      options.addAll(PlainJvm.NO_VERIFICATION);
      variables.put("ORDINAL_BRIEF", "1");
      // The launcher gives a worker no cache, and the programs of a server that of its replica.
      variables.put(
          "ORDINAL_PROGRAMS_JAVA_OPTS",
          "-Xlog:aot=off -XX:AOTCache=" + Archive.home().resolve("cli.aot"));
    }
    variables.put("ORDINAL_JAVA_OPTS", String.join(" ", options));
    return variables;
  }

  public static Launcher launcher(String... jvmOptions) {
    List<String> words = new ArrayList<>(List.of("env"));
    variables(jvmOptions).forEach((name, value) -> words.add(name + "=" + value));
    words.add(script().toString());
    return new Launcher(words, List.of());
  }

  /**
   * Returns a launcher with the flags and compilers that users get, also if nothing is measured.
   */
  public static Launcher asReleased() {
    return new Launcher(List.of("env", "ORDINAL_BRIEF=", script().toString()), List.of());
  }

  /** Returns the command for a verb and its arguments. */
  public static ProcessBuilder command(String... words) {
    return new ProcessBuilder(launcher().command(List.of(words)));
  }
}
