package dev.ordinal.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code .ci/prune} deletes what a build would leave outdated. */
class PruneTest {
  private static final String COPY = "a/target/classes/table.txt";
  private static final String PACKED = "packaging/release/target/packed";
  private static final String INTEGRATION = "a/target/test-classes/sample/StoreIT.class";

  private final SampleProject project;
  private final String resource;

  PruneTest(@TempDir Path root) throws Exception {
    project = new SampleProject(root);
    project.module("a");
    resource = project.write("a/src/main/resources/table.txt", "");
    for (String file : List.of(COPY, PACKED, INTEGRATION)) {
      project.write(file, "");
    }
    assertThat(leftAfterPruning()).hasSize(3);
  }

  @Test
  void aDeletedResourceLeavesTheClassesAndThePackages() throws Exception {
    Files.delete(project.path(resource));

    assertThat(leftAfterPruning()).containsExactly(INTEGRATION);
    assertThat(project.path("a/target/main.jar")).doesNotExist();
  }

  @Test
  void aPlainBuildOutdatesTheIntegrationTests() throws Exception {
    String list =
        "a/target/maven-status/maven-compiler-plugin/compile/default-compile/createdFiles.lst";
    Files.setLastModifiedTime(
        project.path(project.write(list, "")), FileTime.from(Instant.now().plusSeconds(5)));

    assertThat(leftAfterPruning()).containsExactly(COPY, PACKED);
  }

  private Stream<String> leftAfterPruning() throws Exception {
    assertThat(project.script(".ci/prune")).isEmpty();
    return Stream.of(COPY, PACKED, INTEGRATION).filter(file -> Files.exists(project.path(file)));
  }
}
