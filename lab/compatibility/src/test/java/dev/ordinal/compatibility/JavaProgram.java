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
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** A program of one file, as {@code ./ordinal run} takes it, run in this JVM. */
final class JavaProgram {
  private static final String NAME = "Example";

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
    compile(Files.writeString(folder.resolve(NAME + ".java"), source), folder);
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

  private static void compile(Path file, Path folder) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter said = new StringWriter();
    List<String> options =
        List.of(
            "-d", folder.toString(), "-cp", System.getProperty("java.class.path"), "-proc:none");
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      boolean compiled =
          compiler.getTask(said, files, null, options, null, files.getJavaFileObjects(file)).call();
      assertThat(compiled).as("%s", said).isTrue();
    }
  }
}
