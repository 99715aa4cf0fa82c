package dev.ordinal.ci.edit;

import dev.ordinal.ci.project.Built;
import dev.ordinal.ci.project.ModuleGraph;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * Compiles the stale sources into Maven's folders and jars. If the {@link Abi} of a class changes,
 * its users become stale too. That is kept in the times of their classes, so it outlasts an error.
 */
final class IncrementalCompiler {
  /** As in the parent POM. Only {@code lab/bench-systems} needs {@code -classfile}. */
  private static final List<String> OPTIONS =
      List.of(
          "-g",
          "-parameters",
          "-Xlint:all,-processing,-serial,-path,-classfile",
          "-Werror",
          "-Xpkginfo:always",
          "-proc:none",
          "-implicit:none",
          "-encoding",
          "UTF-8");

  /** Sources with these imports need an annotation processor, which only Maven has. */
  private static final Pattern PROCESSED =
      Pattern.compile("(?m)^import (io\\.soabase\\.recordbuilder|org\\.openjdk\\.jmh)\\.");

  enum Outcome {
    COMPILED,
    FAILED,
    NEEDS_MAVEN
  }

  private final ModuleGraph modules;
  private final List<SourceSet> sets;
  private final PrintStream out;

  /** The units whose ABI has changed in this run, also by what they inherit. */
  private final Set<String> allChanged = new HashSet<>();

  /** Takes the source sets in the order of the build. */
  IncrementalCompiler(ModuleGraph modules, List<SourceSet> sets, PrintStream out) {
    this.modules = modules;
    this.sets = sets;
    this.out = out;
  }

  Outcome compile() throws IOException {
    for (SourceSet set : sets) {
      Built built = Built.read(set.folder());
      copyResources(set);
      Set<String> deleted = set.deletedUnits();
      if (!deleted.isEmpty()) {
        replace(set, deleted, Map.of());
        updateJar(set, built, true);
      }
      for (List<String> stale = set.staleUnits(); !stale.isEmpty(); stale = set.staleUnits()) {
        Outcome outcome = compile(set, stale, built);
        if (outcome != Outcome.COMPILED) {
          return outcome;
        }
      }
      updateJar(set, built, false);
    }
    return Outcome.COMPILED;
  }

  private Outcome compile(SourceSet set, List<String> units, Built built) throws IOException {
    Path output = set.folder().resolve("target/check");
    Trees.deleteFiles(output);
    List<String> arguments = new ArrayList<>(OPTIONS);
    arguments.addAll(List.of("--release", built.release(), "-d", output.toString()));
    arguments.addAll(List.of("-cp", set.classes() + ":" + built.classPath()));
    for (String unit : units) {
      if (isEditedForProcessor(set, unit)) {
        return Outcome.NEEDS_MAVEN;
      }
      arguments.add(set.sourceOf(unit).toString());
    }
    out.printf("compiling %d of the sources of %s%n", units.size(), set);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    if (javac.run(out, out, arguments.toArray(String[]::new)) != 0) {
      return Outcome.FAILED;
    }
    replace(set, units, SourceSet.unitsIn(output, ".class"));
    if (set.staleUnits().equals(units)) {
      throw new IOException(
          set.sourceOf(units.getFirst())
              + " stays newer than its class; it must declare that class,"
              + " and not date from the future");
    }
    return Outcome.COMPILED;
  }

  /** A source that is stale only as the user of another one leads to the same generated code. */
  private static boolean isEditedForProcessor(SourceSet set, String unit) throws IOException {
    return Trees.isNewer(set.sourceOf(unit), Built.file(set.folder()))
        && PROCESSED.matcher(Files.readString(set.sourceOf(unit))).find();
  }

  /** Replaces the classes of {@code units} by the {@code fresh} ones. */
  private void replace(SourceSet set, Collection<String> units, Map<String, List<Path>> fresh)
      throws IOException {
    // Without its notes, Maven's next build compiles the whole module, and so relies on none of
    // this.
    Trees.deleteFiles(
        set.folder()
            .resolve("target/maven-status/maven-compiler-plugin")
            .resolve(set.isTest() ? "testCompile" : "compile"));
    Map<String, List<Path>> old = SourceSet.unitsIn(set.classes(), ".class");
    Set<String> changed = new HashSet<>();
    for (String unit : units) {
      List<Path> before = old.getOrDefault(unit, List.of());
      List<Path> after = fresh.getOrDefault(unit, List.of());
      boolean inheritsChange =
          !allChanged.contains(unit) && !Collections.disjoint(Abi.parents(after), allChanged);
      if (!before.isEmpty() && (inheritsChange || !Abi.of(before).equals(Abi.of(after)))) {
        allChanged.add(unit);
        changed.add(unit);
      }
    }
    for (SourceSet user : sets) {
      if (!changed.isEmpty() && sees(user, set)) {
        user.outdateUsersOf(changed, units);
      }
    }
    for (String unit : units) {
      for (Path file : old.getOrDefault(unit, List.of())) {
        Files.delete(file);
      }
      for (Path file : fresh.getOrDefault(unit, List.of())) {
        Trees.copy(file, set.classes().resolve(unit).resolveSibling(file.getFileName()));
      }
    }
  }

  private boolean sees(SourceSet user, SourceSet set) {
    return set.isTest()
        ? user.equals(set)
            || (user.isTest() && user.module().testJars().contains(set.module().folder()))
        : modules.visibleTo(user.module()).contains(set.module());
  }

  private static void copyResources(SourceSet set) throws IOException {
    Path resources = set.sources("resources");
    for (String file : Trees.files(resources)) {
      if (Trees.isNewer(resources.resolve(file), set.classes().resolve(file))) {
        Trees.copy(resources.resolve(file), set.classes().resolve(file));
      }
    }
  }

  private static void updateJar(SourceSet set, Built built, boolean anyDeleted) throws IOException {
    Path testJar = Path.of(built.jar().toString().replaceFirst("\\.jar$", "-tests.jar"));
    Trees.updateJar(set.isTest() ? testJar : built.jar(), set.classes(), set.isTest(), anyDeleted);
  }
}
