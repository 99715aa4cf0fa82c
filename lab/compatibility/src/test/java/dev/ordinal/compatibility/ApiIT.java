package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import dev.ordinal.common.Internal;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.AnnotationBehaviorFilter;
import japicmp.filter.AnnotationFieldFilter;
import japicmp.filter.ClassFilter;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java programs that were compiled with the last release run with this build. */
class ApiIT {
  @TempDir private Path folder;

  @Test
  void compiledProgramsFindEveryClassAndMethod() throws Exception {
    Release release = Release.last();
    Set<String> api = ExposedTypes.of(release);
    JarArchiveComparatorOptions how = new JarArchiveComparatorOptions();
    ClassFilter notPromised = type -> !api.contains(type.getName());
    how.getFilters().getExcludes().add(notPromised);
    String internal = "@" + Internal.class.getName();
    how.getFilters().getExcludes().add(new AnnotationBehaviorFilter(internal));
    how.getFilters().getExcludes().add(new AnnotationFieldFilter(internal));
    how.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<JApiCmpArchive> before =
        release.programs().stream()
            .map(jar -> new JApiCmpArchive(jar.toFile(), release.name()))
            .toList();
    JApiCmpArchive now = new JApiCmpArchive(archive(api).toFile(), "this build");
    List<JApiClass> compared = new JarArchiveComparator(how).compare(before, List.of(now));
    assertThat(compared).extracting(JApiClass::getFullyQualifiedName).containsAll(api);
    // Drops members that no program can call. japicmp counts some package-private constructors.
    new OutputFilter(Options.newDefault()).filter(compared);
    List<JApiClass> broken = compared.stream().filter(type -> !type.isBinaryCompatible()).toList();
    Options shown = Options.newDefault();
    shown.setOutputOnlyBinaryIncompatibleModifications(true);
    assertThat(broken)
        .as(() -> new StdoutOutputGenerator(shown, new ArrayList<>(broken)).generate())
        .isEmpty();
  }

  @Test
  void recordPatternsAndSwitchesStillCompile() throws Exception {
    assertThat(PatternShape.changesSince(Release.last()))
        .as("promised types have other components or cases: add a new type or method instead")
        .isEmpty();
  }

  @Test
  void noTypeJoinsOrLeavesTheApiByAccident() throws Exception {
    Path additions = Path.of("src/test/resources/new-api.txt").toAbsolutePath();
    Set<String> promised = new TreeSet<>(ExposedTypes.of(Release.last()));
    Files.readAllLines(additions).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .filter(Scope.CURRENT::hasType)
        .forEach(promised::add);
    Set<String> exposed = ExposedTypes.ofThisBuild();

    assertThat(Sets.difference(exposed, promised))
        .as("new types of the API: mark each @Internal, or promise it in %s", additions)
        .isEmpty();
    assertThat(Sets.difference(promised, exposed))
        .as("promised types that are gone or marked @Internal")
        .isEmpty();
  }

  /** The types of this build that have these names, in whichever module they are now. */
  private Path archive(Set<String> names) throws IOException {
    Path archive = folder.resolve("api.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (String name : names) {
        copy(name.replace('.', '/') + ".class", zip);
      }
    }
    return archive;
  }

  private static void copy(String file, ZipOutputStream zip) throws IOException {
    try (InputStream bytes = ApiIT.class.getResourceAsStream("/" + file)) {
      if (bytes != null) {
        zip.putNextEntry(new ZipEntry(file));
        bytes.transferTo(zip);
      }
    }
  }
}
