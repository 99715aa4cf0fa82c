package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.ci.project.MavenModule;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Modules depend on each other only as {@code module-edges.txt} allows. */
class ModuleEdgesTest {
  private static final Pattern IMPORT =
      Pattern.compile("\nimport (?:static )?(dev\\.ordinal[a-z0-9.]*)\\.[A-Z]");

  private final List<MavenModule> modules = Modules.ALL;

  @Test
  void thePomsDeclareExactlyTheListedEdges() throws IOException {
    Set<String> listed = new TreeSet<>();
    for (String line : Files.readAllLines(Path.of("module-edges.txt"))) {
      if (!line.startsWith("#")) {
        List<String> words = List.of(line.split(":? +", -1));
        words.stream().skip(1).forEach(to -> listed.add(words.getFirst() + " -> " + to));
      }
    }
    Set<String> declared = new TreeSet<>();
    for (MavenModule module : modules) {
      if (!Modules.sources(module).isEmpty()) {
        module.dependencies().forEach(to -> declared.add(module.folder() + " -> " + to));
      }
    }
    assertThat(declared)
        .as("the edges of the POMs, compared with lab/architecture/module-edges.txt")
        .containsExactlyInAnyOrderElementsOf(listed);
  }

  @Test
  void mainCodeImportsOnlyDeclaredModules() throws IOException {
    Map<String, String> owners = packageOwners();
    Set<String> undeclared = new TreeSet<>();
    for (MavenModule module : modules) {
      for (Path source : Modules.sources(module)) {
        Matcher imports = IMPORT.matcher(Files.readString(source));
        while (imports.find()) {
          // Only the generated packages have no sources.
          String owner = owners.getOrDefault(imports.group(1), "proto");
          if (!owner.equals(module.folder()) && !module.dependencies().contains(owner)) {
            undeclared.add(source + " imports " + owner);
          }
        }
      }
    }
    assertThat(undeclared).as("imports of modules that the POM does not declare").isEmpty();
  }

  @Test
  void aUsersSchedulerNeedsNoHttpServerAndNoApi() {
    assertThat(builtWith("packaging/scheduler-kit"))
        .contains("cluster/engine", "cluster/model")
        .doesNotContain("base/http", "cluster/api", "cluster/schedulers");
  }

  @Test
  void theLowerLayersNeedNoToolsEvenForTheirTests() {
    String upper =
        "(tools|lab|packaging)/.*|chaos-tests"
            + "|cluster/(console|node|cloud|ecs-cli|replay|demo|extension)";
    assertThat(modules)
        .filteredOn(module -> !module.folder().matches(upper))
        .isNotEmpty()
        .allSatisfy(
            module -> assertThat(builtWith(module.folder())).noneMatch(to -> to.matches(upper)));
  }

  @Test
  void theBaseNeedsNothingAboveItEvenForItsTests() {
    assertThat(modules)
        .filteredOn(module -> module.folder().startsWith("base/"))
        .isNotEmpty()
        .allSatisfy(module ->
            assertThat(builtWith(module.folder())).allMatch(to -> to.startsWith("base/")));
  }

  @Test
  void noModuleOfTheStoreNeedsTheClusterHalfEvenForItsTests() {
    List<String> store =
        modules.stream()
            .map(MavenModule::folder)
            .filter(folder -> !folder.matches("(cluster|lab|packaging)/.*"))
            .toList();

    assertThat(store).contains("tools/cli", "tools/backup", "store-local", "chaos-tests");
    for (String folder : store) {
      assertThat(builtWith(folder)).as(folder).noneMatch(to -> to.startsWith("cluster/"));
    }
  }

  /** With {@code -Pstore}, Maven has only the modules that the parent POM lists itself. */
  @Test
  void theProfileOfTheStoreHasAllThatItNeeds() throws IOException {
    List<String> listed = ofTheStoresProfile();

    assertThat(listed)
        .contains("chaos-tests", "lab/architecture", "lab/bench-systems", "lab/compatibility")
        .noneMatch(folder -> folder.startsWith("cluster/"));
    for (MavenModule module : modules) {
      if (listed.contains(module.folder()) || module.folder().equals("packaging/store")) {
        assertThat(neededWithTheStoresProfile(module)).as(module.folder()).isSubsetOf(listed);
      }
    }
  }

  @Test
  void theProfileOfTheStoreLeavesOutOnlyWhatNeedsTheClusterHalf() throws IOException {
    String pom = pom("cluster");

    assertThat(modules)
        .extracting(MavenModule::folder)
        .filteredOn(folder -> pom.contains("<module>../" + folder + "</module>"))
        .isNotEmpty()
        .allSatisfy(
            folder -> assertThat(builtWith(folder)).anyMatch(to -> to.startsWith("cluster/")));
  }

  private List<String> ofTheStoresProfile() throws IOException {
    String parent = pom(".");
    String list = parent.substring(0, parent.indexOf("</modules>"));
    return modules.stream()
        .map(MavenModule::folder)
        .filter(folder -> list.contains("<module>" + folder + "</module>"))
        .toList();
  }

  /** {@code -Pstore} switches off a module's profile {@code all}. */
  private static List<String> neededWithTheStoresProfile(MavenModule module) throws IOException {
    String active = pom(module.folder()).replaceFirst("(?s)<id>all</id>.*?</profile>", "");
    List<String> needed = new ArrayList<>();
    for (String to :
        Stream.concat(module.dependencies().stream(), module.testDependencies().stream())
            .toList()) {
      String artifact = pom(to).replaceFirst("(?s).*?\n  (<artifactId>[^\n]*).*", "$1");
      if (active.contains(artifact)) {
        needed.add(to);
      }
    }
    return needed;
  }

  private static String pom(String folder) throws IOException {
    return Files.readString(Path.of("../..", folder, "pom.xml"));
  }

  @Test
  void theDemoBuildsOnlyWhatItRuns() {
    assertThat(builtWith("tools/cli"))
        .contains("consensus", "tools/demo-scheduler")
        .noneMatch(to -> to.matches("(cluster|lab)/.*|tools/backup"));
  }

  /** Maven builds test dependencies too, even if it skips the tests. */
  private Set<String> builtWith(String folder) {
    Set<String> built = new TreeSet<>();
    collect(folder, built);
    return built;
  }

  private void collect(String folder, Set<String> built) {
    for (MavenModule module : modules) {
      if (module.folder().equals(folder) && built.add(folder)) {
        module.dependencies().forEach(to -> collect(to, built));
        module.testDependencies().forEach(to -> collect(to, built));
      }
    }
  }

  /** Maps each package to its module. It fails if two modules share a package. */
  private Map<String, String> packageOwners() throws IOException {
    Map<String, String> owners = new HashMap<>();
    for (MavenModule module : modules) {
      for (Path source : Modules.sources(module)) {
        String path = Modules.sourceRoot(module).relativize(source).toString();
        String name =
            path.substring(0, path.lastIndexOf(File.separatorChar))
                .replace(File.separatorChar, '.');
        assertThat(owners.computeIfAbsent(name, _ -> module.folder()))
            .as("the only module with the package %s", name)
            .isEqualTo(module.folder());
      }
    }
    return owners;
  }
}
