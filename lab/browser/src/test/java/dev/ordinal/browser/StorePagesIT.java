package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.console.Console;
import dev.ordinal.embedded.EmbeddedStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A person looks at the pools, the values and the waiting calls of a store without clusters. */
@Tag("browser")
class StorePagesIT {
  private static final Value EMPTY = Value.of("");
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir static Path folder;
  private static EmbeddedStore store;
  private static Console console;
  private static Chromium browser;

  @BeforeAll
  static void start() {
    Chromium.assumeInstalled();
    store = EmbeddedStore.start(folder, 1);
    console = Console.local(store.addresses(), 0);
    browser = new Chromium(console.url());
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
      console.close();
      store.close();
    }
  }

  private static long commit(Transaction.Builder transaction) {
    return store.client().commit(transaction.build()).orThrow().order().value();
  }

  private static Amounts cpu(long amount) {
    return Amounts.of("cpu", amount);
  }

  /** Checks a page, and leaves its picture for whoever changes the design. */
  private static void check(String name, String page, String... texts) throws IOException {
    browser.open(page, texts);
    browser.photograph(Path.of("target/pictures", name + ".png"));
    browser.check();
  }

  @Test
  void reservationsAndNamesAreNoUse() throws IOException {
    Key node = Key.of("held/node");
    Key quota = Key.of("held/quota");
    commit(
        Transaction.blind()
            .createPool(node, cpu(8_000), Map.of("zone", "a", "disk", "ssd"))
            .createPool(quota, cpu(20_000).and("memory", Long.MAX_VALUE))
            .allocate(
                Key.of("held/web"),
                EMPTY,
                Demand.of(cpu(6_000), node),
                Demand.of(cpu(6_000).and("memory", 512), quota),
                Demand.exclusive(Key.of("held/port"))));
    Demand all = Demand.of(cpu(8_000), node).reserving();
    commit(Transaction.blind().allocate(Key.of("held/large"), EMPTY, Tenure.limited(HOUR), all));

    check(
        "pools",
        "/pools?prefix=held/",
        "6,000 of 8,000 · 8,000 reserved · 0 free",
        "zone=a",
        "Reserved by held/large",
        "Name, held by held/web",
        "512 in use · no limit");
    assertThat(browser.text()).doesNotContain("Closed", "Overcommitted");
    check(
        "pool", "/key?name=held/node", "Reserved by held/large", "(time to live)", "cpu reserved");
    browser.open("/key?name=held/large", "A reservation of cpu=8000", "(time to live)");
    browser.open("/key?name=held/port", "Name, held by held/web");
    check(
        "pool-map",
        "/pool-map?prefix=held/&resource=gpu",
        "None of these pools has gpu",
        "12,000 of 28,000 · 8,000 reserved",
        "memory in use 512 No limit");
    browser.press("canvas", Keys.ARROW_LEFT);
    browser.see("held/node cpu 75% full, 0 free, reserved");
  }

  @Test
  void theWaitingCallsAreLiveWithoutACommit() throws IOException {
    Key node = Key.of("full/node");
    commit(
        Transaction.blind()
            .createPool(node, cpu(8))
            .allocate(Key.of("job/running"), EMPTY, Demand.of(cpu(8), node)));
    browser.open("/waiting", "Nobody waits");

    try (Placer placer = store.client().placer(List.of(Key.of("full/")))) {
      PlacementWait wait = PlacementWait.upTo(HOUR);
      var _ = placer.place(PlacementRequest.of(Key.of("job/<b>small"), EMPTY, cpu(1)), wait);
      browser.see("1 call waits", "1 job/<b>small 0");

      PlacementWait urgent = wait.priority(5).reserving(Key.of("reservation/"));
      var _ = placer.place(PlacementRequest.of(Key.of("job/urgent"), EMPTY, cpu(8)), urgent);
      check("waiting", "/waiting", "1 job/urgent 5", "2 job/<b>small 0", "cpu=8", "full/node");
    }
    browser.see("Nobody waits");
  }

  @Test
  void aValueShowsItsLinesAndSaysWhatItHides() throws IOException {
    commit(
        Transaction.blind()
            .put(Key.of("text/lines"), Value.of("line one\nline two"))
            .put(Key.of("text/login"), Value.of("{\"command\":\"serve\",\"password\":\"a\"}")));
    commit(
        Transaction.blind()
            .put(Key.of("text/login"), Value.of("{\"command\":\"serve\",\"password\":\"b\"}")));

    browser.open("/key?name=text/lines", "line one line two");
    assertThat(browser.run("return document.querySelector('pre').innerText"))
        .isEqualTo("line one\nline two");
    check("hidden", "/key?name=text/login", "serve", "(hidden, and different)", "ordinal get");
  }

  @Test
  void aSlowViewStaysLive() {
    browser.open("/", "Overview");
    browser.run(
        """
        const real = fetch;
        window.fetch = (url, options) => real(url, options).then((answer) => new Promise((done) =>
          setTimeout(() => done(answer), url.startsWith('/api/journal') ? 1000 : 0)));
        """);
    browser.open("/journal?key=slow/", "No transaction matches");

    commit(Transaction.blind().put(Key.of("slow/new"), EMPTY));

    browser.see("slow/new");
  }

  @Test
  void theNavigationMarksThePageAndAWrongOrderIdIsExplained() {
    browser.open("/transaction?order=abc", "must be a whole number");
    assertThat(browser.text()).doesNotContain("NaN");
    assertThat(browser.run("return document.querySelector('header [aria-current]').innerText"))
        .isEqualTo("Journal");

    browser.open("/data?at=999999999", "This moment lies in the future");
    assertThat(browser.text()).doesNotContain("more history");
  }
}
