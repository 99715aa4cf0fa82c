package dev.ordinal.manager.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.ThinConnection;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The thin client says what the whole program says, or leaves the command to it. */
@Tag("cluster")
class ThinClientIT {
  @TempDir static Path folder;
  private static TestManager manager;

  private record Said(OptionalInt code, String out, String err) {
    static final Said NOTHING = new Said(OptionalInt.empty(), "", "");
  }

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    new EcsClient(manager.port()).call("CreateCluster", "{}");
    manager.addInstance("default", "m5.large", "a");
    assertThat(thin("batch submit first --image none -- true").code()).hasValue(0);
  }

  @AfterAll
  static void stop() {
    manager.close();
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  private static String[] arguments(String command, String managers) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(2, List.of("--manager", managers));
    return words.stream().skip(1).toArray(String[]::new);
  }

  private static Said thin(String command) {
    return thin(command, url(manager.port()), new StringWriter());
  }

  private static Said thin(String command, String managers, StringWriter err) {
    StringWriter out = new StringWriter();
    OptionalInt code =
        ThinClient.run(
            new PrintWriter(out),
            new PrintWriter(err),
            "ordinal " + command.split(" ", 2)[0],
            arguments(command, managers));
    return new Said(code, out.toString(), err.toString());
  }

  private static Said whole(String command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = command.startsWith("batch") ? BatchMain.commandLine() : ClusterMain.line();
    int code =
        line.setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(arguments(command, url(manager.port())));
    return new Said(OptionalInt.of(code), out.toString(), err.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "batch list --summary",
        "batch list --json --prefix first",
        "batch cancel nobody",
        "batch cancel \"\\\nü😀",
        "batch wait first --prefix f",
        "batch submit a/b --image none --cpu 2 -- echo --addresses --help",
        "batch submit-file /no/such/file",
        "cluster instances",
        "cluster instances --json",
        "cluster services",
        "cluster tasks --all",
        "cluster audit --cluster other"
      })
  void theOutputAndTheExitCodeAreThoseOfTheWholeProgram(String command) {
    // The job may start, or its age may change, between the two calls.
    await().untilAsserted(() -> assertThat(thin(command)).isEqualTo(whole(command)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "batch list --help",
        "batch list -V",
        "batch list --nonsense",
        "batch nonsense",
        "batch submit",
        "batch run",
        "batch list --addresses=127.0.0.1:1",
        "batch list --access-key a=b",
        "batch list --manager nonsense",
        "cluster secret put name",
        "cluster instances --limit 0",
        "cluster instances --cluster other"
      })
  void helpMistakesAndLocalMattersAreLeftToTheWholeProgram(String command) {
    assertThat(thin(command)).isEqualTo(Said.NOTHING);
  }

  @Test
  void aRefusedCallerIsLeftToTheWholeProgram() {
    try (Manager closed = manager.another(Map.of("id", "secret"))) {
      assertThat(thin("batch list", url(closed.port()), new StringWriter()))
          .isEqualTo(Said.NOTHING);
    }
  }

  @Test
  void aFileAndAnOutputMayExceedTheWindowOfTheChannel() throws IOException {
    String job =
        "{\"name\": \"bulk-%d\", \"image\": \"none\", \"command\": [\"true\"]}" + " ".repeat(300);
    Path file =
        Files.write(
            folder.resolve("jobs"), IntStream.range(0, 1_000).mapToObj(job::formatted).toList());

    assertThat(thin("batch submit-file " + file).out()).startsWith("submitted 1000 jobs");
    assertThat(thin("batch list --json --prefix bulk").out())
        .hasLineCount(1_000)
        .hasSizeGreaterThan(MessageChannel.WINDOW_BYTES);
  }

  @Test
  void aWaitOutlastsItsManager() {
    assertThat(thin("batch submit awaited --image none -- true").code()).hasValue(0);
    StringWriter progress = new StringWriter();
    CompletableFuture<Said> waiting;
    try (Manager first = manager.another()) {
      String both = url(first.port()) + "," + url(manager.port());
      waiting =
          CompletableFuture.supplyAsync(
              () -> thin("batch wait awaited", both, progress), Thread::startVirtualThread);
      await().until(() -> progress.toString().contains("ended"));
    }
    assertThat(thin("batch cancel awaited").code()).hasValue(0);

    assertThat(waiting.join())
        .extracting(Said::code, Said::out)
        .containsExactly(OptionalInt.of(1), whole("batch wait awaited").out());
  }

  @ParameterizedTest
  @ValueSource(ints = {404, 502, 503, 504})
  void aProxyWithoutItsManagerIsPassedOver(int status) throws IOException {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", exchange -> exchange.sendResponseHeaders(status, -1));
    proxy.start();
    try {
      String both = url(proxy.getAddress().getPort()) + "," + url(manager.port());
      assertThat(thin("batch list --prefix first", both, new StringWriter()).out())
          .contains("first");
    } finally {
      proxy.stop(0);
    }
  }

  private static MessageChannel open(String verb, String... words) throws IOException {
    return ThinConnection.open(
        URI.create(url(manager.port())),
        Optional.empty(),
        Optional.empty(),
        new CommandCall(verb, List.of(words), 80).toRequest());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ordinal batch list", "ordinal cluster instances"})
  void aManagerParsesNoOptionThatWouldActOnItsOwnProcess(String verb) throws Exception {
    try (MessageChannel channel = open(verb, "--tls-ca", "planted")) {
      assertThat(channel.receive()).isEmpty();
    }
    assertThat(System.getProperty(TlsSettings.AUTHORITIES)).isNotEqualTo("planted");
  }

  @Test
  void aListingIsCutToTheTerminalOfTheCaller() throws Exception {
    StringWriter out = new StringWriter();
    try (MessageChannel channel = open("ordinal cluster instances", "--full-ids")) {
      assertThat(channel.receive()).isPresent();
      PrintWriter both = new PrintWriter(out);
      VerbExchange exchange = new VerbExchange("ordinal cluster instances", List.of(), both, both);
      assertThat(exchange.run(channel, new byte[0], false)).isZero();
    }
    assertThat(out.toString()).contains("…");
  }
}
