package dev.ordinal.compatibility;

import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A local Maven repository with all that the user's has, except for Ordinal's artifacts. */
final class LocalRepository implements AutoCloseable {
  private final Path folder;

  LocalRepository(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    Path users = Path.of(System.getProperty("user.home"), ".m2", "repository");
    link(users, folder, "dev");
    link(users.resolve("dev"), Files.createDirectories(folder.resolve("dev")), "ordinal");
  }

  /** The folder of Ordinal's group, which does not exist at first. */
  Path ours() {
    return folder.resolve("dev/ordinal");
  }

  void maven(Path project, String... goals) throws IOException, InterruptedException {
    List<String> words = Stream.concat(Stream.of("mvn", "-q", "-B"), Stream.of(goals)).toList();
    ProcessBuilder maven = new ProcessBuilder(words).directory(project.toFile());
    maven.environment().putAll(variables());
    Program.run(0, maven.redirectErrorStream(true));
  }

  /** Includes the variables of this user, who may need them to reach a registry. */
  Map<String, String> variables() {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.merge(
        "MAVEN_OPTS",
        " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmaven.repo.local=" + folder,
        String::concat);
    return variables;
  }

  @Override
  public void close() throws IOException {
    try (Stream<Path> shallow = Files.walk(folder, 2)) {
      for (Path link : shallow.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  /** Links to everything in {@code from}, except for {@code other}. */
  private static void link(Path from, Path into, String other) throws IOException {
    if (Files.isDirectory(from)) {
      try (Stream<Path> inside = Files.list(from)) {
        for (Path each : inside.filter(path -> !path.endsWith(other)).toList()) {
          Files.createSymbolicLink(into.resolve(each.getFileName()), each);
        }
      }
    }
  }
}
