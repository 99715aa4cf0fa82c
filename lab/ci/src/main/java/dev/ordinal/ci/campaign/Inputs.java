package dev.ordinal.ci.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import dev.ordinal.ci.project.MavenModule;
import dev.ordinal.ci.project.Project;
import dev.ordinal.ci.project.SourceGraph;
import dev.ordinal.ci.project.TestClass;
import dev.ordinal.ci.queue.Durations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the files that can change the result of a campaign, and hashes them. */
final class Inputs {
  /** The runner writes these files, so they are no input. */
  static final Set<String> RECORDS = Set.of(Ledger.FILE, Durations.FILE);

  private final Project project;
  private final CampaignFile campaigns;
  private final Set<String> ofAll;

  /** The sources that reach each test class, with itself. */
  private final Map<String, Set<String>> usersOfTests = new HashMap<>();

  private final Map<String, byte[]> hashes = new HashMap<>();

  Inputs(Project project, CampaignFile campaigns) {
    this.project = project;
    this.campaigns = campaigns;
    ofAll = unassigned();
    campaigns.uses(CampaignFile.ALL).forEach(path -> ofAll.addAll(matching(path)));
    SourceGraph graph =
        new SourceGraph(
            project.checkout(),
            project.files().stream().filter(file -> file.contains("/src/test/")).toList());
    for (TestClass test : project.tests()) {
      usersOfTests.put(test.file(), graph.distancesTo(List.of(test.file())).keySet());
    }
  }

  /** Returns the files that belong to no module, and that no section names. */
  private SortedSet<String> unassigned() {
    SortedSet<String> files = new TreeSet<>(project.files());
    files.removeIf(file -> project.modules().ownerOf(file).isPresent());
    campaigns.sections().stream()
        .flatMap(section -> campaigns.uses(section).stream())
        // A linter reads all files of a kind. That does not tell which tests use them.
        .filter(path -> !path.startsWith("*"))
        .forEach(path -> files.removeAll(matching(path)));
    return files;
  }

  /** Returns the paths in the file of the campaigns that match nothing. */
  List<String> deadPaths() {
    return campaigns.sections().stream()
        .flatMap(name -> Stream.of(campaigns.uses(name), campaigns.without(name)))
        .flatMap(List::stream)
        .filter(path -> matching(path).isEmpty())
        .toList();
  }

  /** Returns the inputs of a form of {@code campaign} that runs {@code tests}. */
  SortedSet<String> of(String campaign, List<TestClass> tests) {
    TreeSet<String> files = new TreeSet<>();
    Set<MavenModule> seen = new HashSet<>();
    for (MavenModule home : tests.stream().map(TestClass::module).collect(toSet())) {
      addModule(home, seen, files);
      files.addAll(under(home.testSources()));
      for (String folder : home.testJars()) {
        files.addAll(under(project.modules().named(folder).orElseThrow().testSources()));
      }
    }
    Set<String> own = tests.stream().map(TestClass::file).collect(toSet());
    files.removeIf(file -> Collections.disjoint(usersOfTests.getOrDefault(file, own), own));
    addUses(campaign, seen, files);
    campaigns.without(campaign).stream()
        .flatMap(path -> matching(path).stream())
        // Every POM has a say in which libraries the programs load.
        .filter(file -> !file.endsWith("/pom.xml"))
        .forEach(files::remove);
    files.addAll(own);
    files.addAll(ofAll);
    files.removeAll(RECORDS);
    return files;
  }

  private void addModule(MavenModule top, Set<MavenModule> seen, Set<String> files) {
    for (MavenModule module : project.modules().visibleTo(top)) {
      if (seen.add(module)) {
        files.add(module.pom());
        files.addAll(under(module.mainSources()));
        addUses("+" + module.folder(), seen, files);
      }
    }
  }

  private void addUses(String section, Set<MavenModule> seen, Set<String> files) {
    for (String path : campaigns.uses(section)) {
      files.addAll(matching(path));
      project.modules().named(path).ifPresent(module -> addModule(module, seen, files));
    }
  }

  Set<String> matching(String path) {
    if (path.startsWith("*")) {
      String end = path.substring(1);
      return project.files().stream().filter(file -> file.endsWith(end)).collect(toSet());
    }
    return project.files().contains(path) ? Set.of(path) : under(path + "/");
  }

  private Set<String> under(String folder) {
    return project.files().subSet(folder, folder + Character.MAX_VALUE);
  }

  /** Hashes the names and contents of files, and whether they are executable. */
  String hash(SortedSet<String> files) {
    MessageDigest digest = sha256();
    files.forEach(file -> digest.update(hashes.computeIfAbsent(file, this::hashOne)));
    return HexFormat.of().formatHex(digest.digest(), 0, 8);
  }

  private byte[] hashOne(String file) {
    Path path = project.resolve(file);
    MessageDigest digest = sha256();
    digest.update((file + "\0" + Files.isExecutable(path) + "\0").getBytes(UTF_8));
    try {
      return digest.digest(Files.readAllBytes(path));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
