package dev.ordinal.browser;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Photographs the console of a running {@code ./ordinal demo --watch} for the manual. */
@Tag("speed")
@EnabledIfSystemProperty(
    named = "ordinal.console",
    matches = ".+",
    disabledReason = "it rewrites docs/images: give the demo's console as -Dordinal.console")
class DemoPictureIT {
  @Test
  void photographs() throws Exception {
    Chromium.assumeInstalled();
    try (Chromium browser = new Chromium(System.getProperty("ordinal.console"))) {
      browser.open("/pool-map?prefix=pool/", "Pools", "1,523");
      browser.photograph(Path.of("../../docs/images/console-demo.png"));
    }
  }
}
