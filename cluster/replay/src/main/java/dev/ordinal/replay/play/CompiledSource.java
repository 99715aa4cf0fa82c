package dev.ordinal.replay.play;

import dev.ordinal.common.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** The classes of one Java file, compiled in memory against this program's class path. */
final class CompiledSource {
  private static final int ERRORS_MAX = 3;
  private static final String LOADER = "source-file";

  private final SequencedMap<String, ByteArrayOutputStream> classes = new LinkedHashMap<>();

  private CompiledSource() {}

  /** Throws {@link IllegalArgumentException} with the compiler's first errors. */
  static CompiledSource of(Path file) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new IllegalArgumentException(
          "this Java runtime cannot compile %s; set JAVA_HOME to a JDK".formatted(file));
    }
    CompiledSource compiled = new CompiledSource();
    DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
    List<String> options =
        List.of("-proc:none", "-parameters", "-g", "-cp", System.getProperty("java.class.path"));
    try (JavaFileManager files =
        compiled.new InMemory(compiler.getStandardFileManager(problems, Locale.ROOT, null))) {
      if (!compiler.getTask(null, files, problems, options, null, List.of(source(file))).call()) {
        throw new IllegalArgumentException(
            problems.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .limit(ERRORS_MAX)
                .map(each ->
                    "%s line %d: %s"
                        .formatted(
                            file,
                            each.getLineNumber(),
                            each.getMessage(Locale.ROOT)
                                .replaceAll("\\R", ",")
                                .replaceAll("\\s+", " ")))
                .collect(Collectors.joining("; ")));
      }
    }
    return compiled;
  }

  /** Loads all classes with a new class loader. */
  List<Class<?>> load() {
    Loader loader = new Loader();
    return classes.keySet().stream().<Class<?>>map(loader::own).toList();
  }

  /** A failure in words, with the line of a compiled file that has caused it. */
  static String describe(Throwable failure) {
    return failure
        + Stream.of(failure.getStackTrace())
            .filter(frame -> LOADER.equals(frame.getClassLoaderName()))
            .findFirst()
            .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
            .orElse("");
  }

  private static JavaFileObject source(Path file) throws IOException {
    String text = TextFile.read(file);
    return new SimpleJavaFileObject(file.toUri(), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
      }

      // A copy of a file compiles without renaming its class.
      @Override
      public boolean isNameCompatible(String simpleName, JavaFileObject.Kind other) {
        return !simpleName.endsWith("-info");
      }
    };
  }

  private final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
    InMemory(JavaFileManager files) {
      super(files);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        JavaFileManager.Location location,
        String name,
        JavaFileObject.Kind kind,
        FileObject sibling) {
      return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
        @Override
        public OutputStream openOutputStream() {
          return classes.computeIfAbsent(name, _ -> new ByteArrayOutputStream());
        }
      };
    }
  }

  /** Prefers the file's classes to those of the same name on the class path. */
  private final class Loader extends ClassLoader {
    Loader() {
      super(LOADER, CompiledSource.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      return classes.containsKey(name) ? own(name) : super.loadClass(name, resolve);
    }

    synchronized Class<?> own(String name) {
      Class<?> loaded = findLoadedClass(name);
      byte[] bytes = Objects.requireNonNull(classes.get(name)).toByteArray();
      return loaded == null ? defineClass(name, bytes, 0, bytes.length) : loaded;
    }
  }
}
