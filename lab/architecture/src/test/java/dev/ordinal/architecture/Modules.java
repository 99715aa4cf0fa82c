package dev.ordinal.architecture;

import dev.ordinal.ci.project.MavenModule;
import dev.ordinal.ci.project.ModuleGraph;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The modules of the project, and their main sources. */
final class Modules {
  private static final Path PROJECT = Path.of("..", "..");

  static final List<MavenModule> ALL = new ModuleGraph(PROJECT).inBuildOrder();

  private Modules() {}

  /** Returns the root of the main Java sources, which may not exist. */
  static Path sourceRoot(MavenModule module) {
    return PROJECT.resolve(module.mainSources()).resolve("java");
  }

  static List<Path> sources(MavenModule module) throws IOException {
    if (!Files.isDirectory(sourceRoot(module))) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(sourceRoot(module))) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }
}
