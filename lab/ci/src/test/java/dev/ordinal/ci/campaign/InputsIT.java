package dev.ordinal.ci.campaign;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.ci.SampleProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("runner")
class InputsIT {
  private final SampleProject project;

  InputsIT(@TempDir Path root) throws IOException {
    project = new SampleProject(root);
    project.module("store");
    project.module("engine", "store");
    project.module("kit", "engine");
    project.module("archive", "engine");
    project.module("fixture");
    project.module("lab", "kit:test-jar");
    project.module("tools", "fixture:test");
    project.test("store", "StoreIT", "BaseTest base;\n\n" + SampleProject.PASSES, "journal");
    project.test("store", "BaseTest", SampleProject.PASSES);
    project.test("store", "OtherTest", SampleProject.PASSES);
    project.test("lab", "SweepIT", SampleProject.PASSES, "cluster");
    project.test("tools", "PageIT", SampleProject.PASSES, "manual");
    project.test("tools", "EtcdIT", SampleProject.PASSES, "etcd");
    project.write(
        ".ci/campaigns",
        """
        *
          uses .ci
        +fixture
          uses archive launcher
        journal
        cluster
        manual
          uses docs *.py
        etcd
          without engine
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "store/src/main/java/Log.java, journal cluster manual etcd",
    "engine/src/main/resources/table.txt, cluster manual",
    "engine/pom.xml, cluster manual etcd",
    "engine/src/test/java/Fixture.java, ''",
    "kit/src/test/java/Fixture.java, cluster",
    "tools/src/test/resources/data.zip, manual etcd",
    "tools/src/test/java/sample/EtcdIT.java, etcd",
    "store/src/test/java/sample/BaseTest.java, journal",
    "store/src/test/java/sample/OtherTest.java, ''",
    "launcher, manual etcd",
    "docs/new page.md, manual",
    "docs.md, journal cluster manual etcd",
    "store/script.py, journal cluster manual etcd",
    ".ci/run, journal cluster manual etcd",
    ".ci/ledger, ''",
    "store/target/ignored, ''"
  })
  void aChangedFileSelectsTheCampaignsThatUseIt(String file, String selected) throws IOException {
    Campaigns before = new Campaigns(project.read());
    Path path = project.path(file);
    project.write(file, (Files.exists(path) ? Files.readString(path) : "") + "\n");

    assertThat(changedSince(before)).isEqualTo(selected);
  }

  @Test
  void aFileThatIsMadeExecutableRenamedOrDeletedHasChanged() throws IOException {
    Path file = project.path(project.write("docs/a", ""));
    project.commit();
    Campaigns before = new Campaigns(project.read());

    assertThat(file.toFile().setExecutable(true)).isTrue();
    assertThat(changedSince(before)).isEqualTo("manual");
    Files.delete(file);
    assertThat(changedSince(before)).isEqualTo("manual");
    project.write("docs/b", "");
    assertThat(changedSince(before)).isEqualTo("manual");
  }

  @Test
  void aTagThatWouldHideATestIsRefused() throws IOException {
    project.test("lab", "LostIT", SampleProject.PASSES, "clutser");
    assertThatThrownBy(() -> new Campaigns(project.read())).hasMessageContaining("'clutser'");

    project.test("lab", "LostIT", "  @Tag(NAME)\n" + SampleProject.PASSES);
    assertThatThrownBy(project::read).hasMessageContaining("LostIT.java has a tag");
  }

  private String changedSince(Campaigns before) throws IOException {
    Campaigns now = new Campaigns(project.read());
    return now.forms().stream()
        .filter(form -> !now.hashOf(form).equals(before.hashOf(form)))
        .map(Form::campaign)
        .collect(joining(" "));
  }
}
