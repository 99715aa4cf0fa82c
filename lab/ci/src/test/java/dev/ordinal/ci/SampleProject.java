package dev.ordinal.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.ci.edit.Build;
import dev.ordinal.ci.project.Checkout;
import dev.ordinal.ci.project.Project;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A Git checkout with small modules, which look as if Maven had built them without sources. */
public final class SampleProject {
  public static final String PASSES = "  @Test\n  void passes() {}\n";

  private final Checkout checkout;
  private final List<String> modules = new ArrayList<>();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  public SampleProject(Path root) throws IOException {
    checkout = new Checkout(root);
    checkout.git("init", "--quiet");
    write(".gitignore", "target/\n");
    write(".ci/campaigns", "integration\n  always\n");
  }

  /** Adds a module. A dependency may end with {@code :test} or {@code :test-jar}. */
  public void module(String name, String... dependencies) throws IOException {
    StringBuilder declared = new StringBuilder();
    for (String dependency : dependencies) {
      declared
          .append("<dependency><groupId>dev.ordinal</groupId><artifactId>")
          .append(dependency.replaceFirst(":.*", ""))
          .append("</artifactId>")
          .append(dependency.contains(":test") ? "<scope>test</scope>" : "")
          .append(dependency.endsWith(":test-jar") ? "<type>test-jar</type>" : "")
          .append("</dependency>");
    }
    write(
        name + "/pom.xml",
        "<project><artifactId>%s</artifactId><dependencies>%s</dependencies></project>"
            .formatted(name, declared));
    modules.add(name);
    write(
        "pom.xml",
        "<project><modules><module>%s</module></modules></project>"
            .formatted(String.join("</module><module>", modules)));
    Files.createDirectories(path(name + "/src/main/java"));
    Files.createDirectories(path(name + "/target"));
    FileSystems.newFileSystem(jar(name), Map.of("create", "true")).close();
    for (String module : modules) {
      String classPath =
          String.join(
              ":",
              path(module + "/target/test-classes").toString(),
              modules.stream().map(each -> jar(each).toString()).collect(joining(":")),
              System.getProperty("java.class.path"));
      String flags = "-ea -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dname=" + module;
      write(
          module + "/target/built.txt",
          String.join("\n", "25", jar(module).toString(), classPath, flags));
    }
  }

  private Path jar(String module) {
    return path(module + "/target/main.jar");
  }

  /** Writes a main source, and returns its path. */
  public String source(String module, String name, String declaration) throws IOException {
    return write(
        module + "/src/main/java/sample/" + name + ".java", "package sample;\n" + declaration);
  }

  /** Writes a class among the tests, and returns its path. */
  public String test(String module, String name, String body, String... tags) throws IOException {
    return write(
        module + "/src/test/java/sample/" + name + ".java",
        "package sample;\nimport org.junit.jupiter.api.*;\n"
            + Stream.of(tags).map(tag -> "@Tag(\"" + tag + "\")\n").collect(joining())
            + "class "
            + name
            + " {\n"
            + body
            + "\n}\n");
  }

  public String write(String file, String text) throws IOException {
    Files.createDirectories(path(file).getParent());
    Files.writeString(path(file), text);
    return file;
  }

  public Path path(String file) {
    return checkout.root().resolve(file);
  }

  /** Commits everything, and returns the commit. */
  public String commit() {
    checkout.git("add", "--all");
    checkout.git(
        "-c",
        "user.name=test",
        "-c",
        "user.email=test@example.org",
        "-c",
        "commit.gpgSign=false",
        "commit",
        "--quiet",
        "--allow-empty",
        "--no-verify",
        "--message=sample");
    return checkout.git("rev-parse", "HEAD").strip();
  }

  public Project read() {
    return Project.read(checkout.root());
  }

  public boolean compile() throws IOException, InterruptedException {
    return new Build(read(), out()).compile();
  }

  /** Runs a command of the runner with one job at a time, and returns its exit code. */
  public int call(String... arguments) throws InterruptedException {
    return RunnerMain.run(
        checkout.root(), List.of(arguments), Map.of("ORDINAL_WORKERS", "1"), out());
  }

  /** Commits, compiles and runs, as {@code .ci/run} does. */
  public int run(String... arguments) throws IOException, InterruptedException {
    assertThat(compile()).as(this::printed).isTrue();
    return call(
        Stream.concat(Stream.of("run", "--built", commit()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  /** Runs a script of Ordinal in this project, and returns its lines. */
  List<String> script(String file, String... arguments) throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder(Path.of("../..", file).toAbsolutePath().toString());
    command.command().addAll(List.of(arguments));
    Process script = command.directory(checkout.root().toFile()).redirectErrorStream(true).start();
    List<String> lines = script.inputReader(UTF_8).lines().toList();
    assertThat(script.waitFor()).as("%s", lines).isZero();
    return lines;
  }

  /** Returns a stream whose text replaces {@link #printed}. */
  public PrintStream out() {
    printed.reset();
    return new PrintStream(printed, true, UTF_8);
  }

  public String printed() {
    return printed.toString(UTF_8);
  }

  /** Returns the names of the jobs that have ended, in that order. */
  public List<String> jobs() {
    return printed()
        .lines()
        .filter(line -> line.startsWith("["))
        .map(line -> line.replaceFirst(".*  ", ""))
        .toList();
  }
}
