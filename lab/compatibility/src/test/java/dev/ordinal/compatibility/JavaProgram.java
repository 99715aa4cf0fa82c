package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** A program of one file, as {@code ./ordinal run} takes it, run in this JVM. */
final class JavaProgram {
  private static final String NAME = "Example";
  private static final Pattern CLASS =
      Pattern.compile("^(?:public |final )*class (\\w+)", Pattern.MULTILINE);

  private JavaProgram() {}

  /**
   * Statements as a program, with the client that they call {@code client}. They may have imports.
   */
  static String of(List<String> statements, String address) {
    Map<Boolean, String> byIsImport =
        statements.stream()
            .flatMap(String::lines)
            .collect(
                Collectors.partitioningBy(
                    line -> line.startsWith("import "), Collectors.joining("\n")));
    return """
    import dev.ordinal.client.*;
    %s

    void main() throws Exception {
      try (OrdinalClient client = OrdinalClient.connect(List.of("%s"))) {
        %s
      }
    }
    """
        .formatted(byIsImport.get(true), address, byIsImport.get(false));
  }

  static void run(String source, Path folder) throws Exception {
    compile(List.of(Files.writeString(folder.resolve(NAME + ".java"), source)), folder);
    URL[] classes = {folder.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classes, JavaProgram.class.getClassLoader())) {
      Class<?> program = loader.loadClass(NAME);
      Constructor<?> constructor = program.getDeclaredConstructor();
      constructor.setAccessible(true);
      Method main = program.getDeclaredMethod("main");
      main.setAccessible(true);
      main.invoke(constructor.newInstance());
    } catch (InvocationTargetException thrown) {
      throw new AssertionError(source, thrown.getCause());
    }
  }

  /** Compiles whole classes together, and runs the JUnit tests among them. */
  static void test(List<String> sources, Path folder) throws IOException {
    Path classes = Files.createTempDirectory(folder, "classes");
    List<Path> files = new ArrayList<>();
    for (String source : sources) {
      String name = CLASS.matcher(source).results().findFirst().orElseThrow().group(1);
      files.add(Files.writeString(classes.resolve(name + ".java"), source));
    }
    compile(files, classes);
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, own)) {
      Thread.currentThread().setContextClassLoader(loader);
      TestExecutionSummary summary = runTests(classes);
      assertThat(summary.getFailures().stream().map(Failure::getException)).isEmpty();
      assertThat(summary.getTestsSucceededCount() > 0)
          .isEqualTo(sources.stream().anyMatch(source -> source.contains("org.junit")));
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }

  /** The listeners of the surrounding run must not hear of these tests. */
  private static TestExecutionSummary runTests(Path classes) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherConfig alone =
        LauncherConfig.builder()
            .enableTestExecutionListenerAutoRegistration(false)
            .enableLauncherSessionListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .build();
    LauncherFactory.create(alone)
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(classes)))
                .build(),
            listener);
    return listener.getSummary();
  }

  private static void compile(List<Path> sources, Path folder) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter said = new StringWriter();
    List<String> options =
        List.of(
            "-d", folder.toString(), "-cp", System.getProperty("java.class.path"), "-proc:none");
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      boolean compiled =
          compiler
              .getTask(said, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
              .call();
      assertThat(compiled).as("%s", said).isTrue();
    }
  }
}
