package dev.ordinal.bench.etcd;

import dev.ordinal.bench.process.Programs;
import dev.ordinal.bench.system.ProgramMissing;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    Path path =
        Programs.find(
            given,
            "etcd",
            "Install 3.5 or newer (the package etcd-server of Debian 13), or name it with"
                + " --etcd PATH");
    return new EtcdProgram(path, version(Programs.versionLine(path)));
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
