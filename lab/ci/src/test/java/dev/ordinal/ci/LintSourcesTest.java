package dev.ordinal.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code lab/lint/sources} chooses what the linter reads. */
class LintSourcesTest {
  private final SampleProject project;
  private final String row;
  private final String user;
  private final String other;
  private final String pass;

  LintSourcesTest(@TempDir Path root) throws IOException {
    project = new SampleProject(root);
    row = project.source("a", "Row", "record Row(String name) {}");
    user = project.source("b", "Table", "record Table(Row row) {}");
    other = project.test("b", "OtherTest", "");
    pass = project.commit();
  }

  @Test
  void changedAndNewSourcesAreRead() throws Exception {
    project.source("a", "Row", "record Row(int name) {}");
    String added = project.test("a", "RowTest", "");
    Files.delete(project.path(other));

    assertThat(sources(pass)).containsExactlyInAnyOrder(row, added);
  }

  @Test
  void aChangedContractBringsItsUsers() throws Exception {
    project.source("a", "Row", "record Row(@Nullable String name) {}");

    assertThat(sources(pass)).containsExactlyInAnyOrder(row, user);
  }

  @Test
  void allAreReadWithoutAKnownPassOrWithNewRules() throws Exception {
    assertThat(sources("")).hasSize(3);
    assertThat(sources("0123456789ab")).hasSize(3);

    project.write("pom.xml", "<nullaway.version>9</nullaway.version>");
    project.commit();
    assertThat(sources(pass)).hasSize(3);
  }

  @Test
  void aNewVersionOfTheProjectIsNoNewRule() throws Exception {
    project.write("lab/style/rules.xml", "<version>1-SNAPSHOT</version>\n\n<max>1</max>\n");
    String before = project.commit();

    project.write("lab/style/rules.xml", "<version>2-SNAPSHOT</version>\n\n<max>1</max>\n");
    assertThat(sources(before)).isEmpty();

    project.write("lab/style/rules.xml", "<version>2-SNAPSHOT</version>\n\n<max>2</max>\n");
    assertThat(sources(before)).hasSize(3);
  }

  private List<String> sources(String commit) throws Exception {
    return project.script("lab/lint/sources", commit);
  }
}
