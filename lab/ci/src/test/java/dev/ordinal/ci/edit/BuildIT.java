package dev.ordinal.ci.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.ci.SampleProject;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("runner")
class BuildIT {
  private static final String ROW =
      "class Row { static final int SIZE = 1; enum Kind { A } Kind kind() { return Kind.A; } }";

  private final SampleProject project;
  private final String row;

  BuildIT(@TempDir Path root) throws Exception {
    project = new SampleProject(root);
    project.module("a");
    project.module("b", "a");
    row = project.source("a", "Row", ROW);
    project.source("a", "Table", "record Table(Row first) {}");
    project.source("b", "Other", "class Other {}");
    project.source(
        "b",
        "User",
        "class User { int of(Table t) { return switch (t.first().kind()) { case A -> 1; }; } }");
    project.test("b", "Sizes", "void of(int size) { switch (size) { case Row.SIZE, 2 -> {} } }");
    assertThat(project.compile()).as(project::printed).isTrue();
  }

  @Test
  void aChangedBodyCompilesOneSourceOnce() throws Exception {
    project.source("a", "Row", ROW.replace("return Kind.A", "return null"));

    assertThat(project.compile()).isTrue();
    assertThat(project.printed().lines()).containsExactly("compiling 1 of the sources of a");
    assertThat(project.compile()).isTrue();
    assertThat(project.printed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "kind(), type(), User",
    "kind(), kind() throws Exception, User",
    "{ A }, '{ A, B }', User",
    "= 1, = 2, Sizes"
  })
  void aBrokenUserFailsUntilItIsMended(String before, String after, String user) throws Exception {
    project.source("a", "Row", ROW.replace(before, after));

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(project.compile()).isFalse();
      assertThat(project.printed()).contains(user + ".java");
    }
    project.source("a", "Row", ROW);
    assertThat(project.compile()).as(project::printed).isTrue();
  }

  @Test
  void aChangeReachesTheUsersOfASubclass() throws Exception {
    project.source("a", "Base", "class Base { int size; }");
    project.source("a", "Child", "class Child extends Base {}");
    project.source("b", "Caller", "class Caller { int size = new Child().size; }");
    assertThat(project.compile()).isTrue();
    project.source("a", "Base", "class Base {}");

    assertThat(project.compile()).isFalse();
    assertThat(project.printed()).contains("Caller.java");
  }

  @Test
  void aDeletedSourceLeavesNoClassForItsUsers() throws Exception {
    Files.delete(project.path(row));

    assertThat(project.compile()).isFalse();
    assertThat(project.printed()).contains("Table.java");
  }

  @Test
  void aResourceReachesTheJar() throws Exception {
    project.write("b/src/main/resources/sample/table.txt", "new");
    project.source("a", "Row", ROW);

    assertThat(project.compile()).isTrue();
    try (FileSystem jar = FileSystems.newFileSystem(project.path("b/target/main.jar"))) {
      assertThat(jar.getPath("sample/table.txt")).hasContent("new");
    }
  }
}
