package dev.ordinal.ci.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What Maven's profile {@code integration} has written down about a module.
 *
 * @param release the version of Java that its sources are compiled for
 * @param classPath that of its tests; it has the jar of the module
 */
public record Built(String release, Path jar, String classPath, List<String> jvmFlags) {
  public static Path file(Path moduleFolder) {
    return moduleFolder.resolve("target/built.txt");
  }

  /** Reads the components, each from one line. The flags take all further lines. */
  public static Built read(Path moduleFolder) throws IOException {
    if (!Files.exists(file(moduleFolder))) {
      throw new IOException(file(moduleFolder) + " is missing; build with -Dintegration");
    }
    String[] lines = Files.readString(file(moduleFolder)).strip().split("\\s*\n\\s*", 4);
    return new Built(lines[0], Path.of(lines[1]), lines[2], List.of(lines[3].split("\\s+", -1)));
  }
}
