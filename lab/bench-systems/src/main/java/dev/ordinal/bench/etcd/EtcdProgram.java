package dev.ordinal.bench.etcd;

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

/** The program etcd on this machine. */
record EtcdProgram(Path path, String version) {
  private static final Pattern VERSION = Pattern.compile("etcd Version: ((\\d+)\\.(\\d+)\\S*)");
  private static final int MAJOR = 3;
  private static final int MINOR_MIN = 5;

  /**
   * Looks for it.
   *
   * @param given null: the first one on the PATH
   * @throws ProgramMissing if there is none
   */
  static EtcdProgram find(@Nullable Path given) {
    Path path = given == null ? onThePath(System.getenv("PATH")) : given;
    try {
      Process asked = new ProcessBuilder(path.toString(), "--version").start();
      try (BufferedReader said = asked.inputReader()) {
        return new EtcdProgram(path, version(String.valueOf(said.readLine())));
      }
    } catch (IOException e) {
      throw new ProgramMissing("%s cannot be started: %s".formatted(path, e.getMessage()));
    }
  }

  private static Path onThePath(@Nullable String folders) {
    return Stream.of(String.valueOf(folders).split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder, "etcd"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() ->
            new ProgramMissing(
                "there is no program etcd on the PATH. Install 3.5 or newer (the package"
                    + " etcd-server of Debian 13), or name it with --etcd PATH"));
  }

  /** The version that {@code etcd --version} begins with, and what to think of an old one. */
  static String version(String firstLine) {
    Matcher version = VERSION.matcher(firstLine);
    if (!version.lookingAt()) {
      throw new ProgramMissing(
          "the program that --etcd or the PATH names is not etcd; it says '%s'"
              .formatted(firstLine));
    }
    int major = Integer.parseInt(version.group(2));
    int minor = Integer.parseInt(version.group(3));
    boolean old = major < MAJOR || (major == MAJOR && minor < MINOR_MIN);
    return old
        ? version.group(1) + ", OLDER THAN 3.5: these are not the figures of a current etcd"
        : version.group(1);
  }
}
