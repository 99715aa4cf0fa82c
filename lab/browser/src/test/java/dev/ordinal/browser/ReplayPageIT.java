package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.replay.ReplayMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of {@code ordinal replay}, opened as a file. */
@Tag("browser")
class ReplayPageIT {
  private static final Path EXAMPLES = Path.of("../../examples/replay");
  private static final String MARKUP = "</script><b>{{style}}";

  @Test
  void thePageComparesRunsOnEveryDevice(@TempDir Path folder) throws IOException {
    Chromium.assumeInstalled();
    Path pods =
        Files.writeString(
            folder.resolve("pods.csv"),
            Files.readString(EXAMPLES.resolve("pods.csv")).replace("BE", MARKUP));
    Path page = folder.resolve("replay.html");
    assertThat(
            ReplayMain.commandLine()
                .execute(
                    "--nodes=" + EXAMPLES.resolve("nodes.csv"),
                    "--pods=" + pods,
                    "--scheduler=batch,random",
                    "--compete",
                    "--page=" + page))
        .isZero();

    try (Chromium browser = new Chromium(page.toUri() + "#")) {
      browser.open("", "120 tasks", "Waits by class", MARKUP, "10 min");
      browser.clickFirst(".plot");
      browser.see("after ");
      browser.drag(".plot", 100);
      browser.click("Reset zoom");
      browser.click("random");
      assertThat(browser.run("return document.querySelector('#figures').innerText"))
          .asString()
          .contains("competing", "tasks completed")
          .doesNotContain("random");
      for (Chromium.Device device : Chromium.Device.values()) {
        for (String scheme : List.of("light", "dark")) {
          browser.use(device, scheme);
          assertThat(browser.accessibilityFindings()).isEmpty();
          assertThat(browser.run("return document.documentElement.scrollWidth > innerWidth"))
              .isEqualTo(false);
        }
      }
      assertThat(browser.errors()).isEmpty();
    }
  }
}
