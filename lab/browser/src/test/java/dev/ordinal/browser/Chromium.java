package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A headless Chromium on the console. It downloads nothing, and reaches only loopback. */
final class Chromium implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("ordinal.patience", 90));

  /** Each look costs the browser a layout, and so delays the page that the test waits for. */
  static final ConditionFactory WAIT =
      await()
          .atMost(PATIENCE)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(150))
          .pollInSameThread();

  private static final Path BROWSER = Path.of("/usr/bin/chromium");
  private static final Path DRIVER = Path.of("/usr/bin/chromedriver");

  /** Chromium aborts its requests when a test beside it adds or removes a network interface. */
  private static final String ABORTED = "net::ERR_NETWORK_CHANGED";

  private static final int RELOADS_MAX = 3;

  private final List<String> errors = new ArrayList<>();
  private final ChromeDriver driver;
  private final String url;

  /** The size of a window, in CSS pixels. */
  enum Device {
    DESKTOP(1280, 800),
    PHONE(390, 844);

    private final int width;
    private final int height;

    Device(int width, int height) {
      this.width = width;
      this.height = height;
    }
  }

  Chromium(String url) {
    ChromeOptions options = new ChromeOptions().setBinary(BROWSER.toFile());
    options.addArguments(
        "--headless=new",
        // The sandbox does not start for root, as in CI.
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--no-proxy-server",
        "--hide-scrollbars",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "ALL"));
    this.driver =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.toFile())
                .withTimeout(Duration.ofMinutes(1))
                .build(),
            options);
    this.url = url;
    driver.manage().timeouts().scriptTimeout(PATIENCE);
    use(Device.DESKTOP, "light");
  }

  /** Skips the test if there is no browser; with ORDINAL_BROWSER=required it fails instead. */
  static void assumeInstalled() {
    boolean isInstalled = Files.isExecutable(BROWSER) && Files.isExecutable(DRIVER);
    String advice = "install Debian's chromium and chromium-driver";
    if (!isInstalled && "required".equals(System.getenv("ORDINAL_BROWSER"))) {
      throw new IllegalStateException("ORDINAL_BROWSER=required: " + advice);
    }
    Assumptions.assumeTrue(isInstalled, "no browser: " + advice);
  }

  /** Sets the window, and whether the system is {@code light} or {@code dark}. */
  void use(Device device, String scheme) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width",
            device.width,
            "height",
            device.height,
            "deviceScaleFactor",
            1,
            "mobile",
            false));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /** Opens the page with this part of a link after {@code #}, and waits for the texts. */
  void open(String page, String... texts) {
    collectErrors();
    driver.get(url + "/#" + page);
    for (int reloads = 0; collectErrors() && reloads < RELOADS_MAX; reloads++) {
      driver.navigate().refresh();
    }
    see(texts);
  }

  /** Runs {@code script} at the start of every page that is loaded from now on. */
  void beforeEachPage(String script) {
    driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
  }

  /** Leaves the console, as if its tab were closed. */
  void leave() {
    driver.get("about:blank");
  }

  /** Waits until the page has loaded, and shows all of these texts. */
  void see(String... texts) {
    WAIT.untilAsserted(() -> {
      String shown = text();
      Stream.of(texts).forEach(each -> assertThat(shown).contains(each));
      assertThat(run("return document.querySelector('[aria-busy=true]') === null")).isEqualTo(true);
    });
  }

  /** As {@link #see}, and checks the page's accessibility, also in the dark and on a phone. */
  void check(String... texts) {
    see(texts);
    assertThat(text()).doesNotContain("undefined", "NaN", "[object");
    assertThat(accessibilityFindings()).as(page()).isEmpty();
    use(Device.PHONE, "dark");
    WAIT.until(() ->
        "dark".equals(run("return document.documentElement.dataset.theme")) && !scrollsSideways());
    assertThat(accessibilityFindings()).as(page()).isEmpty();
    use(Device.DESKTOP, "light");
  }

  /** The visible text, with single blanks. */
  String text() {
    return String.valueOf(run("return document.body.innerText")).replaceAll("\\s+", " ");
  }

  /** The part of the present address after {@code #}. */
  String page() {
    return String.valueOf(run("return location.hash.slice(1)"));
  }

  /** Clicks the link or button with this text. */
  void click(String text) {
    onElement(
        By.xpath("(//a|//button)[normalize-space()='%s']".formatted(text)), WebElement::click);
  }

  void clickFirst(String selector) {
    onElement(By.cssSelector(selector), WebElement::click);
  }

  /** Drags from the middle of an element to the right. */
  void drag(String selector, int pixels) {
    onElement(
        By.cssSelector(selector),
        element -> new Actions(driver).dragAndDropBy(element, pixels, 0).perform());
  }

  void press(String selector, CharSequence... keys) {
    onElement(By.cssSelector(selector), element -> element.sendKeys(keys));
  }

  /** Replaces the text of a field. */
  void type(String selector, String text) {
    press(selector, Keys.chord(Keys.CONTROL, "a"), text);
  }

  /** Live pages replace elements, so it tries until the element is there and takes the action. */
  private void onElement(By element, Consumer<WebElement> action) {
    WAIT.ignoreExceptions().untilAsserted(() -> action.accept(driver.findElement(element)));
  }

  /** Runs a function body in the page; if it returns a promise, this waits for it. */
  @Nullable Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  /** The errors in the browser's console since the last call. */
  List<String> errors() {
    collectErrors();
    List<String> all = List.copyOf(errors);
    errors.clear();
    return all;
  }

  /** Returns whether a request was aborted, which is no error of the page. */
  private boolean collectErrors() {
    driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
        .map(LogEntry::getMessage)
        .forEach(errors::add);
    return errors.removeIf(message -> message.contains(ABORTED));
  }

  /** The serious and critical findings of axe-core on the present page. */
  String accessibilityFindings() {
    if (Boolean.TRUE.equals(run("return !window.axe"))) {
      driver.executeCdpCommand("Runtime.evaluate", Map.of("expression", resource("/axe.min.js")));
    }
    return String.valueOf(
        run(
            """
            const options = { resultTypes: ['violations'], preload: false };
            return axe.run(options).then(({ violations }) => violations
              .filter(({ impact }) => impact === 'serious' || impact === 'critical')
              .map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`)
              .join('; '));
            """));
  }

  /** The processes of the browsers that this JVM has started. */
  Stream<ProcessHandle> processes() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("/" + DRIVER.getFileName()))
        .flatMap(ProcessHandle::descendants);
  }

  boolean scrollsSideways() {
    return Boolean.TRUE.equals(run("return document.documentElement.scrollWidth > innerWidth"));
  }

  void photograph(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
  }

  static String resource(String name) {
    try (InputStream in = Chromium.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    driver.quit();
  }
}
