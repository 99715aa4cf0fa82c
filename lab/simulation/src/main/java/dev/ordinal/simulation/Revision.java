package dev.ordinal.simulation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Finds the sources and their revision. */
public final class Revision {
  private static final String UNKNOWN = "unknown";

  private Revision() {}

  /** The checkout that this program was started from, or the current folder. */
  public static Path checkout() {
    String launcher = System.getenv("ORDINAL_LAUNCHER");
    Path folder = launcher == null ? null : Path.of(launcher).getParent();
    return folder == null ? Path.of(".") : folder;
  }

  /** The git revision of {@code checkout}; a fixed text if it cannot be found. */
  public static String of(Path checkout) {
    try {
      Process git =
          new ProcessBuilder("git", "describe", "--always", "--dirty")
              .directory(checkout.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return said.isEmpty() ? UNKNOWN : said;
    } catch (IOException e) {
      return UNKNOWN;
    }
  }
}
