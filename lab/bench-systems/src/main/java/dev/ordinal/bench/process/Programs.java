package dev.ordinal.bench.process;

import dev.ordinal.bench.system.ProgramMissing;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the servers of other systems on this machine. */
public final class Programs {
  private Programs() {}

  /**
   * Returns {@code given}, or else the first program of this name on the PATH.
   *
   * @param advice how to get the program
   * @throws ProgramMissing if there is none
   */
  public static Path find(@Nullable Path given, String name, String advice) {
    if (given != null) {
      return given;
    }
    return Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() ->
            new ProgramMissing("there is no program %s on the PATH. %s".formatted(name, advice)));
  }

  /** The first line that {@code program --version} prints. */
  public static String versionLine(Path program) {
    try {
      Process asked = new ProcessBuilder(program.toString(), "--version").start();
      try (BufferedReader said = asked.inputReader()) {
        return String.valueOf(said.readLine());
      }
    } catch (IOException e) {
      throw new ProgramMissing("%s cannot be started: %s".formatted(program, e.getMessage()));
    }
  }

  /**
   * The version number that follows {@code prefix} in the {@link #versionLine}.
   *
   * @throws ProgramMissing if the line begins otherwise
   */
  public static String version(Path program, String prefix) {
    String line = versionLine(program);
    Matcher version = Pattern.compile(Pattern.quote(prefix) + "(\\S+)").matcher(line);
    if (!version.lookingAt()) {
      throw new ProgramMissing(
          "%s is another program: its version must begin with '%s', but is '%s'"
              .formatted(program, prefix, line));
    }
    return version.group(1);
  }
}
