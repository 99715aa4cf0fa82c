package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Python programs that were written for the last release run with this package. */
class PythonApiIT {
  private static final String SAMPLE =
      """
      from typing import NamedTuple
      __all__ = ["Client", "Row"]
      class Row(NamedTuple):
          key: str
      class Client(Exception):
          def __init__(self):
              self.order = 0
              self._cache = 0
          def get(self, key, limit=1): pass
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void requirePython() throws Exception {
    Python.requireDebian();
  }

  @Test
  void whatWasReleasedIsStillThere() throws Exception {
    Surface present = apiOf(Python.PACKAGE.resolve("src"));

    Release release = Release.last();
    Surface released = Surface.parse(Files.readAllLines(release.folder().resolve("python.txt")));
    assertThat(released.facts()).containsKeys("ordinal.store.Client", "ordinal.scheduler.run");
    assertThat(released.brokenBy(present))
        .as("what Python programs for %s rely on; see docs/upgrading.md", release)
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          , "Row"]   | ]                      | Row is gone
          def get    | def read               | Client.get() is gone
          limit=1    | limit=2                | Client.get(limit) default was: 1; it is: 2
          limit=1    | most=1                 | Client.get(limit) keyword is gone
          limit=1    | *, limit=1             | Client.get(limit) position is gone
          limit=1    | limit=1, *, at         | Client.get() was: needs: key; it is: needs: key at
          self.order | self.position          | Client.order is gone
          Exception  | object                 | Client base Exception is gone
          key: str   | key: str; ttl: int = 0 | Row unpacks to was: key; it is: key ttl
          """)
  void aBreakIsNamed(String before, String after, String expected) throws Exception {
    assertThat(breaksOf(SAMPLE.replace(before, after)))
        .anyMatch(each -> each.startsWith("ordinal.sample." + expected));
  }

  @Test
  void newDefaultsNewOptionsAndPrivateChangesBreakNothing() throws Exception {
    String changed = SAMPLE.replace("key, limit=1", "key='', limit=1, at=0");

    assertThat(breaksOf(changed.replace("_cache", "_rows"))).isEmpty();
  }

  private List<String> breaksOf(String changed) throws Exception {
    Path module = Files.createDirectory(folder.resolve("ordinal")).resolve("sample.py");
    Files.createFile(module.resolveSibling("__init__.py"));
    Files.writeString(module, SAMPLE);
    Surface before = apiOf(folder);
    Files.writeString(module, changed);
    return before.brokenBy(apiOf(folder));
  }

  private static Surface apiOf(Path sources) throws Exception {
    String script = Page.PROJECT.resolve("lab/compatibility/python-api.py").toString();
    ProcessBuilder python = Program.of(sources, Python.DEBIAN, "-B", script);
    python.environment().put("PYTHONPATH", sources.toString());
    return Surface.parse(Program.run(0, python).lines().toList());
  }
}
