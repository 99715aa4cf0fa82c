package dev.ordinal.ci.edit;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toSet;

import dev.ordinal.ci.project.MavenModule;
import dev.ordinal.ci.project.Project;
import dev.ordinal.ci.project.SourceGraph;
import dev.ordinal.ci.project.Tags;
import dev.ordinal.ci.project.TestClass;
import dev.ordinal.ci.queue.Durations;
import dev.ordinal.ci.queue.Job;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses tests by their names, or by their distance from changed files. */
public final class TestChoice {
  /** The fixture that starts programs from the packages. */
  private static final String FIXTURE =
      "lab/testbed/src/main/java/dev/ordinal/testbed/Archive.java";

  /** The distance of a test that can load a changed module, but names nothing that leads there. */
  private static final int FAR = 1000;

  private final Project project;
  private final Durations durations;
  private final SourceGraph graph;
  private final Set<String> usersOfPackages;

  public TestChoice(Project project, Durations durations) {
    this.project = project;
    this.durations = durations;
    graph = new SourceGraph(project.checkout(), project.files());
    usersOfPackages = graph.distancesTo(List.of(FIXTURE)).keySet();
  }

  public boolean needsPackages(Job.Tests job) {
    return job.type().isIntegration() && usersOfPackages.contains(job.type().file());
  }

  /** Returns the tests of {@code CLASS} or {@code CLASS#METHOD}. The package may be left out. */
  public List<Job.Tests> named(String name, boolean withLong) {
    String[] parts = name.split("#", 2);
    String method = parts.length == 2 ? parts[1] : "";
    List<Job.Tests> all =
        project.tests().stream()
            .filter(test -> ("." + test.name()).endsWith("." + parts[0]))
            .flatMap(test -> jobsOf(test, method))
            .toList();
    if (all.isEmpty()) {
      throw new IllegalArgumentException(
          "no test is named '" + name + "'; give CLASS or CLASS#METHOD");
    }
    List<Job.Tests> chosen = all.stream().filter(job -> withLong || isShort(job)).toList();
    if (chosen.isEmpty()) {
      throw new IllegalArgumentException(name + " has no short test; add --long");
    }
    return chosen;
  }

  /**
   * Returns the short tests that a change may break. Changed tests go first, and the others follow
   * by their distance, the quicker ones first. A test that needs the packages is left out unless it
   * has changed, because building them takes minutes.
   */
  public List<Job.Tests> nearest(Set<String> changed) {
    Map<String, Integer> distances = graph.distancesTo(sourcesFor(changed));
    Set<MavenModule> modules =
        changed.stream()
            .filter(file -> !file.contains("/src/test/java/"))
            .flatMap(file -> project.modules().ownerOf(file).stream())
            .collect(toSet());
    return project.tests().stream()
        .filter(test ->
            distances.containsKey(test.file())
                || !Collections.disjoint(project.modules().visibleTo(test.module()), modules))
        .flatMap(test -> jobsOf(test, ""))
        .filter(job -> isShort(job) && (changed.contains(job.type().file()) || !needsPackages(job)))
        .sorted(
            comparing((Job.Tests job) -> !changed.contains(job.type().file()))
                .thenComparing(job -> distances.getOrDefault(job.type().file(), FAR))
                .thenComparing(job -> job.type().isIntegration())
                .thenComparingLong(durations::secondsOf))
        .toList();
  }

  /** Another file than a source stands for the sources that have its name in a string. */
  private Set<String> sourcesFor(Set<String> changed) {
    Set<String> sources = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (String file : changed) {
      if (SourceGraph.isSource(file)) {
        sources.add(file);
      } else {
        // The tests of the manual read all pages.
        names.add((file.endsWith(".md") ? "\".md" : Path.of(file).getFileName().toString()) + "\"");
      }
    }
    if (!names.isEmpty()) {
      project.files().stream()
          .filter(SourceGraph::isSource)
          .filter(source -> names.stream().anyMatch(project.checkout().read(source)::contains))
          .forEach(sources::add);
    }
    return sources;
  }

  private static Stream<Job.Tests> jobsOf(TestClass test, String method) {
    List<Tags> groups = method.isEmpty() ? test.groups() : test.groupsOf(method);
    return groups.stream().map(tags -> new Job.Tests(test, method, tags));
  }

  private static boolean isShort(Job job) {
    return !job.tags().isLong() && !job.tags().onlyMeasures();
  }
}
