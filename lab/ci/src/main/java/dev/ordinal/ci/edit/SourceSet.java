package dev.ordinal.ci.edit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordinal.ci.project.MavenModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The main or the test sources of a module, and the classes that were compiled from them. A unit is
 * one source with its classes, and has a name such as {@code dev/ordinal/engine/Round}.
 */
record SourceSet(MavenModule module, Path folder, boolean isTest) {
  Path sourceOf(String unit) {
    return sources("java").resolve(unit + ".java");
  }

  Path sources(String kind) {
    return folder.resolve(isTest ? "src/test" : "src/main").resolve(kind);
  }

  Path classes() {
    return folder.resolve(isTest ? "target/test-classes" : "target/classes");
  }

  /** Returns the units whose source is newer than their class. */
  List<String> staleUnits() throws IOException {
    List<String> stale = new ArrayList<>();
    for (String unit : unitsIn(sources("java"), ".java").keySet()) {
      if (Trees.isNewer(sourceOf(unit), classes().resolve(unit + ".class"))) {
        stale.add(unit);
      }
    }
    return stale;
  }

  /** Returns the units that have classes, but neither a written nor a generated source. */
  Set<String> deletedUnits() throws IOException {
    Set<String> units = new HashSet<>(unitsIn(classes(), ".class").keySet());
    units.removeIf(unit -> Files.exists(sourceOf(unit)));
    Path generated =
        folder.resolve(isTest ? "target/generated-test-sources" : "target/generated-sources");
    // Each generator has a folder of its own.
    for (String unit : unitsIn(generated, ".java").keySet()) {
      units.remove(unit.substring(unit.indexOf('/') + 1));
    }
    return units;
  }

  /** Makes each unit stale that names one of {@code changed}, in its source or in a class. */
  void outdateUsersOf(Set<String> changed, Collection<String> except) throws IOException {
    for (Map.Entry<String, List<Path>> unit : unitsIn(classes(), ".class").entrySet()) {
      if (!except.contains(unit.getKey()) && uses(unit.getKey(), unit.getValue(), changed)) {
        for (Path file : unit.getValue()) {
          Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        }
      }
    }
  }

  private boolean uses(String unit, List<Path> classFiles, Set<String> changed) throws IOException {
    if (!Files.exists(sourceOf(unit))) {
      return false;
    }
    for (Path file : classFiles) {
      if (changed.stream().anyMatch(Files.readString(file, ISO_8859_1)::contains)) {
        return true;
      }
    }
    // A constant in an annotation or a case leaves no trace in the class.
    return changed.stream()
        .map(name -> name.substring(name.lastIndexOf('/') + 1) + ".")
        .anyMatch(Files.readString(sourceOf(unit))::contains);
  }

  /** Returns the files with an extension, by their units. */
  static Map<String, List<Path>> unitsIn(Path root, String extension) throws IOException {
    Map<String, List<Path>> units = new TreeMap<>();
    for (String file : Trees.files(root)) {
      if (file.endsWith(extension)) {
        int end = file.contains("$") ? file.indexOf('$') : file.length() - extension.length();
        units
            .computeIfAbsent(file.substring(0, end), _ -> new ArrayList<>())
            .add(root.resolve(file));
      }
    }
    return units;
  }

  @Override
  public String toString() {
    return module.folder() + (isTest ? " (tests)" : "");
  }
}
