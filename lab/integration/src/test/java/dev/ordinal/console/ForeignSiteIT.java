package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import dev.ordinal.local.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What other sites and other machines can do to a console. It needs no store for that. */
class ForeignSiteIT {
  private static Console console;
  private static Visitor visitor;

  @BeforeAll
  static void start() {
    console = Console.local(List.of("127.0.0.1:" + Ports.free(1).getFirst()), 0);
    visitor = new Visitor(console);
  }

  @AfterAll
  static void stop() {
    visitor.close();
    console.close();
  }

  private static String firstLine(String request) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(console.url()).getPort())) {
      socket
          .getOutputStream()
          .write((request + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .findFirst()
          .orElse("");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:9000,200",
    "[::1]:7400,200",
    "other.test,403",
    "localhost.other.test,403",
    "127.0.0.1@other.test,403",
    "'',403"
  })
  void itAnswersOnlyToItsOwnNames(String host, String status) throws IOException {
    assertThat(firstLine("GET / HTTP/1.1\r\nHost: " + host)).contains(status);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/../Console.class",
        "/core/../../view/x.js",
        "/%2e%2e/main.js",
        "/none.js",
        "/core/"
      })
  void itServesOnlyItsOwnFiles(String path) throws IOException {
    assertThat(firstLine("GET " + path + " HTTP/1.1\r\nHost: localhost")).contains("404");
  }

  @ParameterizedTest
  @CsvSource({
    "Origin,https://other.test",
    "Origin,null",
    "Origin,http://127.0.0.1:1",
    "Sec-Fetch-Site,cross-site",
    "Sec-Fetch-Site,same-site"
  })
  void anotherSiteReadsNothing(String header, String value) {
    for (String path : List.of("/api/overview", "/api/live", "/api/entry")) {
      assertThat(visitor.get(path, header, value).body()).contains("only from its own pages");
    }
  }

  @Test
  void anotherSiteChangesNothing() {
    String json = "application/json";
    assertThat(visitor.postWith("logout", "{}", "Content-Type", json).statusCode()).isEqualTo(403);
    assertThat(
            visitor
                .postWith("logout", "{}", "Content-Type", json, "Origin", "https://other.test")
                .statusCode())
        .isEqualTo(403);
    assertThat(
            visitor
                .postWith("logout", "{}", "Content-Type", "text/plain", "Origin", console.url())
                .statusCode())
        .isEqualTo(403);
    assertThat(visitor.post("logout", "{}").statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/main.js",
        "/lib/preact.js",
        "/lib/hooks.js",
        "/lib/uplot.js",
        "/lib/uplot.css"
      })
  void filesComeWithAPolicyThatAllowsNothingForeign(String path) {
    var response = visitor.get(path);
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Security-Policy").orElseThrow())
        .contains("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for")
        .doesNotContain("unsafe", "*", "http");
  }

  @ParameterizedTest
  @CsvSource({
    "--listen=0.0.0.0:0,--login and --tls-cert",
    "--listen=0.0.0.0:0 --login,--login and --tls-cert",
    "--host=console.test,needs --login"
  })
  void itDoesNotOpenToOthersUnprotected(String words, String advice) {
    StringWriter errors = new StringWriter();
    assertThat(
            ConsoleMain.line().setErr(new PrintWriter(errors, true)).execute(words.split(" ", -1)))
        .isEqualTo(2);
    assertThat(errors.toString()).contains(advice);
  }

  @Test
  void aBusyPortLeavesALocalConsoleAnother() {
    try (Console second =
        Console.local(
            List.of("127.0.0.1:" + Ports.free(1).getFirst()),
            URI.create(console.url()).getPort())) {
      assertThat(second.url()).isNotEqualTo(console.url());
    }
  }

  @Test
  void withoutAStoreTheOverviewSaysWhatToDo() {
    assertThat(visitor.view("overview").at("/troubles/0").toString())
        .contains("No replica answers", "--addresses");
  }

  @Test
  void onlyFilesWhoseAddressNamesTheirContentMayBeCached() {
    Matcher script = Pattern.compile("/\\w+/cluster-main\\.js").matcher(visitor.get("/").body());
    assertThat(script.find()).isTrue();

    assertThat(caching(script.group())).contains("immutable");
    assertThat(List.of("/", "/main.js", "/api/entry", "/0123456789abcdef/main.js"))
        .allSatisfy(path -> assertThat(caching(path)).isEqualTo("no-store"));
  }

  /** Otherwise a browser shows an empty page. */
  @Test
  void thePolicyAllowsTheImportMapAsItIsServed() {
    HttpResponse<String> page = visitor.get("/");
    String map = page.body().replaceFirst("(?s).*?\"importmap\">(.*?)</script>.*", "$1");
    byte[] hash = Hashing.sha256().hashString(map, StandardCharsets.UTF_8).asBytes();

    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .contains("'sha256-" + Base64.getEncoder().encodeToString(hash) + "'");
  }

  private static String caching(String path) {
    return visitor.get(path).headers().firstValue("Cache-Control").orElseThrow();
  }
}
