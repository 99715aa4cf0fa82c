package dev.ordinal.console.http;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IndexPageTest {
  private final Map<String, String> files =
      new HashMap<>(
          Map.of(
              "/index.html", "<head><script src=\"/main.js\"></script></head>",
              "/main.js", "import { a } from './ui/a.js';",
              "/ui/a.js", "import { h } from 'preact';\nimport { b } from '../b.js';",
              "/b.js", "import { a } from './ui/a.js';"));

  private IndexPage page() {
    return IndexPage.of(path -> requireNonNull(files.get(path), path));
  }

  @Test
  void itPreloadsEveryScriptThatIsImported() {
    IndexPage page = page();

    assertThat(page.text()).contains("src=\"%s/main.js\"".formatted(page.folder()));
    for (String path : List.of("/main.js", "/ui/a.js", "/b.js")) {
      assertThat(page.text()).containsOnlyOnce("preload\" href=\"" + page.folder() + path);
    }
  }

  @Test
  void aChangeOfAnyScriptChangesAllAddresses() {
    String before = page().folder();
    assertThat(page().folder()).isEqualTo(before);

    files.merge("/b.js", "\n", String::concat);

    assertThat(page().folder()).isNotEqualTo(before);
  }
}
