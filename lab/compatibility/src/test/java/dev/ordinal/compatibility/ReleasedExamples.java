package dev.ordinal.compatibility;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The programs in the last release's manual and examples. The tests of today's examples cover those
 * that are still the same, so only the changed ones run again.
 */
final class ReleasedExamples {

  private static final String SERVICE = "examples/python/placement_service.py";

  /** What the changelog tells users to replace, by the page or file whose examples need it. */
  static final List<UpgradeStep> STEPS =
      List.of(
          new UpgradeStep("docs/concepts/pools.md", "PoolDiagnosis", "PoolRefusal"),
          new UpgradeStep("docs/concepts/pools.md", "poolDiagnosis", "poolRefusal"),
          new UpgradeStep("docs/concepts/pools.md", ".refusal()", ""),
          new UpgradeStep(SERVICE, "Demand, Lease", "Demand, Devices, Template, Lease", "Devices"),
          new UpgradeStep(
              SERVICE,
              "lambda node: f\"running {name_of(node)}\"",
              "Template(\"running {name}\")",
              "Template"),
          new UpgradeStep(
              SERVICE,
              "lambda node: self.needs(job, name_of(node))[1:]",
              "[Devices(GPU + '{name}/', {'shares': job.shares}, count=job.gpus)]"
                  + " if job.gpus else []",
              "on_machine"));

  /** The changelog has the word {@code mention}. */
  record UpgradeStep(String page, String before, String after, String mention) {
    UpgradeStep(String page, String before, String after) {
      this(page, before, after, before);
    }
  }

  private static final Set<String> LANGUAGES = Set.of("java", "python", "go");
  private static final String PROGRAM_FILE = "(examples|client/go)/.*\\.(java|py|go|mjs)";

  private ReleasedExamples() {}

  /** The release's pages, after the {@link #STEPS}. */
  static List<Page> pages() throws IOException {
    return Release.last().manual().stream()
        .map(page -> new Page(page.path(), upgraded(page.toString(), page.text())))
        .toList();
  }

  /** The text of the page or file {@code name}, after the {@link #STEPS}. */
  static String upgraded(String name, String released) {
    String text = released;
    for (UpgradeStep step : STEPS) {
      text = step.page().equals(name) ? text.replace(step.before(), step.after()) : text;
    }
    return text;
  }

  /** The blocks of {@code page} in a programming language that today's manual does not show. */
  static List<Page.Block> changedBlocks(Page page) throws IOException {
    Set<Page.Block> present =
        Page.all().stream().flatMap(each -> each.blocks().stream()).collect(toSet());
    return page.blocks().stream()
        .filter(block -> LANGUAGES.contains(block.language()) && !present.contains(block))
        .toList();
  }

  /** The source files that differ from today's. */
  static List<String> changedFiles() throws IOException {
    List<String> changed = new ArrayList<>();
    try (FileSystem zip = open()) {
      for (Path file : files(zip.getPath(""))) {
        String name = file.toString();
        Path present = Page.PROJECT.resolve(name);
        if (name.matches(PROGRAM_FILE)
            && (!Files.exists(present) || Files.mismatch(file, present) >= 0)) {
          changed.add(name);
        }
      }
    }
    return changed;
  }

  /** Writes today's Python package and Go module, and the release's files over them. */
  static void unpackOverClients(Path target) throws IOException {
    for (String client : List.of("client/python", "client/go")) {
      copy(Page.PROJECT.resolve(client), target.resolve(client));
    }
    try (FileSystem zip = open()) {
      copy(zip.getPath(""), target);
    }
  }

  private static FileSystem open() throws IOException {
    return FileSystems.newFileSystem(Release.last().folder().resolve("manual.zip"));
  }

  private static void copy(Path from, Path into) throws IOException {
    for (Path file : files(from)) {
      Path copy = into.resolve(from.relativize(file).toString());
      Files.createDirectories(copy.resolve("..").normalize());
      Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Hidden folders have the caches and environments of tools. */
  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !folder.relativize(file).toString().startsWith("."))
          .sorted()
          .toList();
    }
  }
}
