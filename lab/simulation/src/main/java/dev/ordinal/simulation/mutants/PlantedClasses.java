package dev.ordinal.simulation.mutants;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The classes that a mutant changes, compiled into memory. */
public final class PlantedClasses {
  private final Map<String, ByteArrayOutputStream> compiled = new TreeMap<>();

  private PlantedClasses() {}

  /** By name, for the sources in {@code checkout}. */
  public static Map<String, byte[]> compile(Mutant mutant, Path checkout) {
    PlantedClasses classes = new PlantedClasses();
    classes.compile(sources(mutant, checkout));
    Map<String, byte[]> bytes = new TreeMap<>();
    classes.compiled.forEach((name, content) -> bytes.put(name, content.toByteArray()));
    return bytes;
  }

  /** Writes them to {@code folder}, to stand before the others in a class path. */
  public static void write(Mutant mutant, Path checkout, Path folder) throws IOException {
    for (Map.Entry<String, byte[]> one : compile(mutant, checkout).entrySet()) {
      Path file = folder.resolve(one.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.resolveSibling(""));
      Files.write(file, one.getValue());
    }
  }

  /** The changed sources, by file. Throws if the place of an edit is missing or ambiguous. */
  public static Map<String, String> sources(Mutant mutant, Path checkout) {
    Map<String, String> sources = new LinkedHashMap<>();
    for (Mutant.Edit edit : mutant.edits()) {
      String source = sources.computeIfAbsent(edit.file(), file -> read(checkout, file));
      int first = source.indexOf(edit.find());
      if (first < 0 || source.indexOf(edit.find(), first + 1) >= 0) {
        throw new IllegalStateException(
            "mutant \"%s\": its place must occur exactly once in %s: %s"
                .formatted(mutant.name(), edit.file(), edit.find()));
      }
      sources.put(edit.file(), source.replace(edit.find(), edit.replace()));
    }
    return sources;
  }

  private static String read(Path checkout, String file) {
    String name = file.substring(0, file.indexOf('/'));
    String module =
        switch (name) {
          case "server" -> "store-server";
          case "simulation" -> "lab/simulation";
          default -> name;
        };
    Path path =
        file.contains("/src/")
            ? checkout.resolve(file)
            : checkout.resolve(module).resolve("src/main/java/dev/ordinal").resolve(file);
    try {
      return Files.readString(path);
    } catch (IOException e) {
      throw new UncheckedIOException("mutants are planted in the sources: cannot read " + path, e);
    }
  }

  private void compile(Map<String, String> sources) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    List<JavaFileObject> units = new ArrayList<>();
    sources.forEach((file, source) ->
        units.add(SimpleJavaFileObject.forSource(URI.create("string:///" + file), source)));
    List<String> options =
        List.of("-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
    try (StandardJavaFileManager standard = compiler.getStandardFileManager(null, null, null);
        Output output = new Output(standard)) {
      if (!compiler.getTask(messages, output, null, options, null, units).call()) {
        throw new IllegalStateException("the mutant does not compile:\n" + messages);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Output extends ForwardingJavaFileManager<JavaFileManager> {
    Output(JavaFileManager manager) {
      super(manager);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
      return new SimpleJavaFileObject(URI.create("memory:///" + className), kind) {
        @Override
        public OutputStream openOutputStream() {
          return compiled.computeIfAbsent(className, _ -> new ByteArrayOutputStream());
        }
      };
    }
  }
}
