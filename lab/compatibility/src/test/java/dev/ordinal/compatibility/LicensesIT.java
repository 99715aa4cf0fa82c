package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each package has a README, and the licences of what it bundles. */
@Tag("packages")
class LicensesIT {
  private static final List<String> NEED_NO_TEXT = List.of("MIT-0", "Public Domain");

  private static final String LIBRARY =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>example</groupId><artifactId>planted</artifactId><version>1</version>
        <packaging>pom</packaging>
        %s
      </project>
      """;

  @TempDir private Path folder;

  /** A line of {@code libraries.txt}. */
  private record Library(String name, String group, List<String> licenses) {
    static Library parse(String line) {
      String[] fields = line.split(" \\| ", -1);
      return new Library(fields[0], fields[1], List.of(fields[2].split(", ", -1)));
    }

    /** A jar's name may add a classifier, and that of RocksDB has no version. */
    boolean isIn(Path jar) {
      String file = jar.getFileName().toString();
      return file.startsWith(name) || name.startsWith(file.replace(".jar", "-"));
    }
  }

  @Test
  void theStoresArchiveHasThem() throws Exception {
    check(Archive.store(), "");
    assertThat(folder.resolve("runtime/legal/java.base/LICENSE")).isNotEmptyFile();
  }

  @Test
  void theMainArchiveHasThem() throws Exception {
    check(Archive.product(), "");
    assertThat(folder.resolve("runtime/legal/java.base/LICENSE")).isNotEmptyFile();
  }

  @Test
  void theLaboratorysArchiveHasThem() throws Exception {
    check(Archive.lab(), "-lab");
  }

  private void check(Path archive, String suffix) throws Exception {
    Program.run(0, Program.of(folder, "tar", "-xzf", archive.toString(), "--strip-components=1"));
    List<Library> libraries =
        Files.readAllLines(folder.resolve("licenses/libraries" + suffix + ".txt")).stream()
            .map(Library::parse)
            .toList();
    List<Path> jars = foreignJars();

    assertThat(folder.resolve("README" + suffix + ".txt"))
        .content()
        .containsPattern("^Ordinal \\d");
    assertThat(folder.resolve("LICENSE")).isNotEmptyFile();
    assertThat(jars)
        .isNotEmpty()
        .allMatch(jar -> libraries.stream().anyMatch(each -> each.isIn(jar)));
    for (Library library : libraries) {
      List<Path> own = jars.stream().filter(library::isIn).toList();
      assertThat(own).as("the jars of %s", library).isNotEmpty();
      if (!library.licenses().contains("Apache-2.0") && !hasLicense(own.getFirst())) {
        assertHasNoticeAndText(library);
      }
    }
  }

  private void assertHasNoticeAndText(Library library) throws IOException {
    assertThat(Files.readAllLines(folder.resolve("licenses/NOTICES.txt")))
        .as("%s has no licence file: add its copyright to NOTICES.txt", library)
        .anyMatch(line -> line.startsWith(library.group() + " ("));
    assertThat(library.licenses())
        .as("%s needs the text of its licence in packaging/licenses/texts", library)
        .anyMatch(name ->
            NEED_NO_TEXT.contains(name)
                || Files.exists(folder.resolve("licenses/" + name + ".txt")));
  }

  private List<Path> foreignJars() throws IOException {
    try (Stream<Path> files = Files.walk(folder, 2)) {
      return files
          .filter(file -> file.getFileName().toString().matches("(?!ordinal-).*\\.jar"))
          .toList();
    }
  }

  private static boolean hasLicense(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream()
          .map(ZipEntry::getName)
          .anyMatch(name -> name.matches("(.*/)?LICENSE(\\.txt|\\.md)?"));
    }
  }

  @Test
  void theShadedClientNamesWhatItBundles() throws Exception {
    Path artifact = Archive.product().resolveSibling("maven/dev/ordinal/ordinal-client-shaded");
    String unpack =
        "for jar in \"$1\"/*/*.jar; do \"$0/bin/jar\" -xf \"$jar\" META-INF/licenses; done";
    Program.run(
        0,
        Program.of(
            folder, "sh", "-ec", unpack, System.getProperty("java.home"), artifact.toString()));

    assertThat(folder.resolve("META-INF/licenses/libraries.txt"))
        .content()
        .contains("| com.google.protobuf | BSD-3-Clause |", "| io.netty |");
    assertThat(folder.resolve("META-INF/licenses/NOTICES.txt")).isNotEmptyFile();
    assertThat(folder.resolve("META-INF/licenses/BSD-3-Clause.txt")).isNotEmptyFile();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "'', no license",
    "<licenses><license><name>SSPL-1.0</name></license></licenses>, forbidden licenses"
  })
  void aLibraryWithoutAKnownLicenceFailsTheBuild(String licenses, String error) throws Exception {
    SourceCopy sources =
        SourceCopy.of(
            folder.resolve("sources"), "pom.xml", ".mvn", "packaging/licenses", "packaging/lab");
    Path pom = sources.folder().resolve("packaging/lab/pom.xml");
    String planted =
        """
        <dependency>
          <groupId>example</groupId><artifactId>planted</artifactId><version>1</version>
          <type>pom</type>
        </dependency>
        """;
    Files.writeString(
        pom, Files.readString(pom).replaceFirst("(?s)<dependency>.*?</dependency>", planted));
    Files.writeString(sources.folder().resolve("library.xml"), LIBRARY.formatted(licenses));
    String modules =
        "<modules><module>library.xml</module><module>packaging/lab</module></modules>";
    Files.writeString(
        sources.folder().resolve("both.xml"),
        LIBRARY.replace("planted", "both").formatted(modules));

    assertThat(
            Program.run(
                1,
                sources.command(
                    "mvn", "-B", "-f", "both.xml", "-Dunchecked", "generate-resources")))
        .contains("example:planted", error);
  }
}
