package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.ordinal.ci.project.MavenModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** ARCHITECTURE.md describes the code as it is. */
class ArchitecturePageTest {
  /** The page refers to these files for the inventory of packages. */
  @Test
  void eachPackageOfTheClusterHalfDescribesItself() throws Exception {
    Set<Path> packages = new TreeSet<>();
    for (MavenModule module : Modules.ALL) {
      if (module.folder().startsWith("cluster/")) {
        Modules.sources(module).forEach(source -> packages.add(source.getParent()));
      }
    }

    assertThat(packages).isNotEmpty();
    for (Path folder : packages) {
      Path description = folder.resolve("package-info.java");
      assertThat(Files.readString(description)).as("%s", description).startsWith("/**");
    }
  }

  @Test
  void thePathOfATaskNamesClassesThatExist() throws IOException {
    List<String> classes = House.production().stream().map(JavaClass::getSimpleName).toList();

    assertThat(find("## The path of a task", "`([A-Z]\\w+)"))
        .contains("SubmitVerb", "DockerSandbox")
        .filteredOn(name -> !classes.contains(name))
        .isEmpty();
  }

  /** Returns the first group of each match, between a heading and the next one. */
  private static List<String> find(String heading, String pattern) throws IOException {
    String page = Files.readString(Path.of("../../ARCHITECTURE.md"));
    int start = page.indexOf(heading);
    String section = page.substring(start, page.indexOf("\n#", start));
    return Pattern.compile(pattern)
        .matcher(section)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
