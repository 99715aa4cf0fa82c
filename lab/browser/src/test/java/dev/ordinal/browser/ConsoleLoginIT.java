package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.Console;
import dev.ordinal.demo.engine.SchedulerGroup;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A person logs in to the console of a store that has the demo's nodes and no cluster manager. */
@Tag("browser")
class ConsoleLoginIT {
  private static final String TOKEN_FILE = "ordinal.token.file";

  @Test
  void aTokenOpensThePagesThatApply(@TempDir Path folder) throws IOException {
    Chromium.assumeInstalled();
    TokenMint mint = new TokenMint("key");
    String token = mint.token(TokenMint.claims("boss", Duration.ofHours(1)));
    try (TestCluster store = TestCluster.start(folder.resolve("store"), 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      NodePool nodes =
          NodePool.of("node-%03d", Collections.nCopies(100, new NodeShape(8_000, 4_096, 2, "T4")));
      EcsRecords records = new EcsRecords(new PlacementWorkload(nodes, List.of()));
      try (SchedulerGroup demo = new SchedulerGroup(client, records, List.of())) {
        demo.register();
      }
      AccessChanges.add(store.channel(1), List.of(mint.rule()));
      AccessChanges.add(store.channel(1), AccessChanges.administeredBy("boss"));
      try (Console console = withLogin(store, Files.writeString(folder.resolve("token"), token));
          Chromium browser = new Chromium(console.url())) {
        browser.open("/cluster", "Log in to Ordinal");
        assertThat(browser.accessibilityFindings()).isEmpty();

        browser.press("input", token, Keys.ENTER);
        browser.see("boss", "T4 GPU", "100 instances");
        browser.press("canvas", Keys.ARROW_RIGHT);
        browser.see("node-001 0% full, 0 tasks.");
        browser.press("canvas", Keys.ENTER);
        browser.see("0 of 2 GPUs");
        assertThat(browser.text()).contains("Schedulers", "Tasks");
        assertThat(browser.accessibilityFindings()).isEmpty();
        assertThat(browser.errors()).isEmpty();

        browser.click("Log out");
        browser.see("Log in to Ordinal");
      }
    }
  }

  private static Console withLogin(TestCluster store, Path ownToken) {
    InetSocketAddress listen = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    Optional<Console.Login> login = Optional.of(new Console.Login(Optional.empty(), Set.of()));
    System.setProperty(TOKEN_FILE, ownToken.toString());
    try {
      return Console.start(
          new Console.Settings(store.addresses(), listen, login, Optional.empty(), false));
    } finally {
      System.clearProperty(TOKEN_FILE);
    }
  }
}
