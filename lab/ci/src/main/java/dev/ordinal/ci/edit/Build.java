package dev.ordinal.ci.edit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordinal.ci.project.Built;
import dev.ordinal.ci.project.MavenModule;
import dev.ordinal.ci.project.Project;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Brings the classes and packages up to date. It calls Maven only for what javac cannot do. */
public final class Build {
  /** The files beside the main sources that go into the packages. */
  private static final Pattern PACKED =
      Pattern.compile(
          "LICENSE|ordinal|client/python/(src/.*|pyproject\\.toml)|"
              + "packaging/.*(?<!\\.md)|.*/src/main/.*|.*pom\\.xml");

  private static final Pattern NOT_PACKED =
      Pattern.compile("(examples|lab/(ci|testbed|test-support))/.*");

  private final Project project;
  private final PrintStream out;
  private final List<SourceSet> sets = new ArrayList<>();

  public Build(Project project, PrintStream out) {
    this.project = project;
    this.out = out;
    for (MavenModule module : project.modules().inBuildOrder()) {
      Path folder = project.resolve(module.folder());
      if (Files.isDirectory(folder.resolve("src/main/java"))) {
        sets.add(new SourceSet(module, folder, false));
        sets.add(new SourceSet(module, folder, true));
      }
    }
  }

  /** Compiles what has changed, and returns whether that succeeded. */
  public boolean compile() throws IOException, InterruptedException {
    Optional<String> reason = reasonForMaven();
    if (reason.isPresent()) {
      return maven(reason.get(), "-Dintegration");
    }
    return switch (new IncrementalCompiler(project.modules(), sets, out).compile()) {
      case COMPILED -> true;
      case FAILED -> false;
      case NEEDS_MAVEN -> maven("a changed source needs an annotation processor", "-Dintegration");
    };
  }

  /** Makes the packages from the compiled classes, unless they are newer than all their sources. */
  public boolean pack() throws IOException, InterruptedException {
    Path stamp = project.resolve("packaging/release/target/packed");
    Optional<String> newer =
        project.files().stream()
            .filter(PACKED.asMatchPredicate().and(NOT_PACKED.asMatchPredicate().negate()))
            .filter(file -> Trees.isNewer(project.resolve(file), stamp))
            .findFirst();
    return newer.isEmpty()
        || maven(
            "the packages are missing, or older than " + newer.get(),
            "-Ppackages",
            "-Dmaven.compiler.useIncrementalCompilation=false");
  }

  private Optional<String> reasonForMaven() {
    List<String> ofAll = new ArrayList<>(List.of("pom.xml"));
    project.files().stream()
        .filter(file -> file.contains("/src/main/protobuf/"))
        .forEach(ofAll::add);
    for (SourceSet set : sets) {
      Path built = Built.file(set.folder());
      if (!Files.exists(built)) {
        return Optional.of(set + " has not been built for the runner");
      }
      Stream<String> poms =
          project.modules().visibleTo(set.module()).stream().map(MavenModule::pom);
      Optional<String> newer =
          Stream.concat(ofAll.stream(), poms)
              .filter(file -> Trees.isNewer(project.resolve(file), built))
              .findFirst();
      if (newer.isPresent()) {
        return Optional.of(newer.get() + " has changed");
      }
    }
    return Optional.empty();
  }

  private boolean maven(String reason, String... options) throws IOException, InterruptedException {
    out.println("building with Maven, because " + reason);
    List<String> command =
        new ArrayList<>(List.of("mvn", "-B", "package", "-Dunchecked", "-DskipTests"));
    command.addAll(List.of(options));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(project.checkout().root().toFile())
            .redirectErrorStream(true);
    // On this JDK, Maven compiles in its own process.
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process maven = builder.start();
    maven
        .inputReader(UTF_8)
        .lines()
        .filter(line -> !line.startsWith("[INFO]") || line.startsWith("[INFO] Building Ordinal"))
        .forEach(out::println);
    return maven.waitFor() == 0;
  }
}
