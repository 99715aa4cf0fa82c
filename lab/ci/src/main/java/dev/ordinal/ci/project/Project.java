package dev.ordinal.ci.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** The files, modules and test classes that a checkout had when it was read. */
public record Project(
    Checkout checkout, SortedSet<String> files, ModuleGraph modules, List<TestClass> tests) {

  /** Reads a checkout. Its tests are in the order of the build. */
  public static Project read(Path root) {
    Checkout checkout = new Checkout(root);
    SortedSet<String> files = checkout.files();
    ModuleGraph modules = new ModuleGraph(root);
    List<TestClass> tests = new ArrayList<>();
    for (MavenModule module : modules.inBuildOrder()) {
      String folder = module.testSources();
      files.stream()
          .filter(file -> file.startsWith(folder) && SourceGraph.isSource(file))
          .forEach(
              file -> TestClass.parse(module, file, checkout.read(file)).ifPresent(tests::add));
    }
    return new Project(checkout, files, modules, tests);
  }

  public Path resolve(String file) {
    return checkout.root().resolve(file);
  }
}
