package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Archive;
import dev.ordinal.testbed.Program;
import dev.ordinal.testbed.RunningVerb;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A person opens the address that {@code demo --watch} prints, in the archive of the store. */
@Tag("browser")
class WatchedDemoIT {
  private static final int TASKS = 200;

  /** Counts the pixels of the map that are drawn, but not in the colour of an empty cell. */
  private static final String FILLED_PIXELS =
      """
      const canvas = document.querySelector('canvas');
      const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
      const empty = getComputedStyle(canvas).getPropertyValue('--track').trim();
      const red = parseInt(empty.slice(1, 3), 16);
      return data.filter((value, i) => i % 4 === 0 && data[i + 3] > 0 && value !== red).length;
      """;

  @TempDir private Path home;

  @Test
  void thePoolsFillAndNoPageOfAClusterIsOffered() throws Exception {
    Chromium.assumeInstalled();
    String archive = Archive.store().toString();
    Program.run(0, Program.of(home, "tar", "-xzf", archive, "--strip-components=1"));
    ProcessBuilder command =
        Program.of(home, "./ordinal", "demo", "--watch", "--replicas=1", "--tasks=" + TASKS);
    try (RunningVerb demo = new RunningVerb(home.resolve("output"), command)) {
      String[] address = demo.urlAfter("The console is at").split("/#", 2);
      try (Chromium browser = new Chromium(address[0])) {
        browser.open(address[1], "Pools 1,523", "cpu in use", "gpu in use");

        seeThePoolsFill(browser, address[1]);
        openAPool(browser);
        visitTheOtherPages(browser);

        assertThat(browser.errors()).allMatch(error -> error.contains("willReadFrequently"));
      }
    }
  }

  /** A slow browser may miss the beginning, so the empty pools are taken from the past. */
  private static void seeThePoolsFill(Chromium browser, String map) {
    browser.see("Allocations " + TASKS);
    assertThat(filledPixels(browser)).isPositive();
    assertThat(browser.accessibilityFindings()).isEmpty();

    browser.open(map + "&at=1", "Pools 1,523", "Allocations 0 ");
    assertThat(filledPixels(browser)).isZero();
    browser.click("Live");
    browser.see("Allocations " + TASKS);
  }

  private static void openAPool(Chromium browser) {
    browser.press("canvas", Keys.ARROW_RIGHT);
    browser.see("pool/1 ", "% full");
    browser.press("canvas", Keys.ENTER);
    browser.see("Resource pool", "memory");
  }

  private static void visitTheOtherPages(Chromium browser) {
    assertThat(browser.run("return document.querySelector('header nav').innerText"))
        .asString()
        .isEqualToIgnoringWhitespace("Overview Pool map Waiting Data Journal");
    browser.click("Overview");
    browser.see("Everything works", "1 of 1 up");
    browser.click("Data");
    browser.see("pool/", "task/");
    browser.click("Pools");
    browser.see("pool/0");
    browser.click("Leases");
    browser.see("No leases");
    browser.click("Journal");
    browser.see("scheduler=scheduler-");
    browser.clickFirst("tbody a");
    browser.see("Data then");
    assertThat(browser.text()).doesNotContainIgnoringCase("cluster");
    browser.open("/cluster", "There is no such page");
  }

  private static long filledPixels(Chromium browser) {
    return Long.parseLong(String.valueOf(browser.run(FILLED_PIXELS)));
  }
}
