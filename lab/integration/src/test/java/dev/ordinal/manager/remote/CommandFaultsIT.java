package dev.ordinal.manager.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.AgentMain;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.model.Job;
import dev.ordinal.blox.BloxMain;
import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.Key;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.ecscli.EcsCliMain;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.history.RefusalLog;
import dev.ordinal.manager.remote.FaultyRelay.Fault;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.server.ServerMain;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testbed.Program;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A command reports each fault alike on every route. */
@Tag("cluster")
class CommandFaultsIT {
  private static final String WARNING = "may have taken effect";

  /** Nothing listens on it. */
  private static final int DEAD_PORT = 1;

  @TempDir static Path folder;
  private static TestManager manager;
  private static ClusterStore store;

  enum Via {
    THIN_CLIENT,
    WHOLE_PROGRAM,
    STORE;

    int port() {
      return this == STORE
          ? Integer.parseInt(manager.storeAddresses().getFirst().split(":", 2)[1])
          : manager.port();
    }

    String option(String host, int port) {
      return (this == STORE ? " --addresses " : " --manager http://") + host + ":" + port;
    }

    String option(int port) {
      return option("127.0.0.1", port);
    }

    ProcessBuilder batch(String words, String... jvmOptions) {
      Class<?> main = this == THIN_CLIENT ? ThinMain.class : BatchMain.class;
      String prefix = this == THIN_CLIENT ? BatchMain.class.getName() + " batch " : "";
      return program(main, prefix + words, jvmOptions);
    }

    ProcessBuilder batch(String words, FaultyRelay relay) {
      return this == STORE
          ? batch(words + option(port()), asProxy(relay))
          : batch(words + option(relay.port()));
    }
  }

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    new EcsClient(manager.port()).call("CreateCluster", "{}");
    store = ClusterStore.connect(manager.storeAddresses(), "test");
  }

  @AfterAll
  static void stop() {
    store.close();
    manager.close();
  }

  private static ProcessBuilder program(Class<?> main, String words, String... jvmOptions) {
    List<String> command = PlainJvm.launcher(main, jvmOptions).command(List.of(words.split(" ")));
    return Program.of(folder, command.toArray(String[]::new));
  }

  private static String[] asProxy(FaultyRelay relay) {
    return new String[] {
      "-Dhttps.proxyHost=127.0.0.1", "-Dhttps.proxyPort=" + relay.port(), "-Dhttp.nonProxyHosts="
    };
  }

  /** Returns a JVM option with which nothing listens at the first address of all.test. */
  private static String firstAddressDown() throws IOException {
    return "-Djdk.net.hosts.file="
        + Files.writeString(folder.resolve("hosts"), "127.0.0.2 all.test\n127.0.0.1 all.test\n");
  }

  private static boolean isStored(String job) {
    return store.client().snapshot().get(Job.SHELF.key(job)).isPresent();
  }

  @ParameterizedTest
  @EnumSource
  void aLostAnswerToAChangeExitsWith5(Via route) throws Exception {
    String job = "lost-" + route;
    try (var relay = new FaultyRelay(route.port(), Fault.DISCONNECT, () -> isStored(job))) {
      assertThat(Program.run(5, route.batch("submit --image none " + job, relay)))
          .contains(WARNING);
    }
  }

  @ParameterizedTest
  @EnumSource
  void anInterruptedChangeWarnsOfItsEffect(Via route) throws Exception {
    String job = "interrupted-" + route;
    Path said = folder.resolve(job);
    try (var relay = new FaultyRelay(route.port(), Fault.SILENCE, () -> isStored(job))) {
      Process command =
          route.batch("submit --image none " + job, relay).redirectOutput(said.toFile()).start();
      try {
        await().until(() -> isStored(job));
      } finally {
        command.destroy(); // The JVM treats SIGINT alike, but a background job ignores it.
      }
      assertThat(command.waitFor()).isEqualTo(143);
    }
    assertThat(said).content().contains("batch submit: interrupted").containsOnlyOnce(WARNING);
  }

  @Test
  void anInterruptedPutWarnsOfItsEffect() throws Exception {
    BooleanSupplier isPut = () -> store.client().snapshot().get(Key.of("interrupted")).isPresent();
    Path said = folder.resolve("put");
    String words = "put interrupted value --timeout 600" + Via.STORE.option(Via.STORE.port());
    try (var relay = new FaultyRelay(Via.STORE.port(), Fault.SILENCE, isPut)) {
      Process command =
          program(OrdinalMain.class, words, asProxy(relay)).redirectOutput(said.toFile()).start();
      try {
        await().until(isPut::getAsBoolean);
      } finally {
        command.destroy();
      }
      assertThat(command.waitFor()).isEqualTo(143);
    }
    assertThat(said).content().contains("ordinal put: interrupted").containsOnlyOnce(WARNING);
  }

  @Test
  void bloxSkipsAnAddressThatIsDown() throws Exception {
    String words = "list-task-definitions --endpoint-url http://all.test:" + manager.port();

    assertThat(Program.run(0, program(BloxMain.class, words, firstAddressDown())))
        .contains("taskDefinitionArns");
  }

  @Test
  void theInstancesOfEcsCliSkipAnAddressThatIsDown(@TempDir Path fleet) throws Exception {
    new EcsClient(manager.port()).call("CreateCluster", "{\"clusterName\": \"fleet\"}");
    String wanted =
        """
        {"cluster": "fleet", "endpoint": "http://all.test:%d", "size": 1, "instanceType": "any"}
        """
            .formatted(manager.port());
    Files.writeString(fleet.resolve("wanted.json"), wanted);
    Process instances =
        program(EcsCliMain.class, "instances .", firstAddressDown())
            .directory(fleet.toFile())
            .redirectOutput(fleet.resolve("output").toFile())
            .start();
    try {
      await()
          .untilAsserted(() -> assertThat(fleet.resolve("instance-1/instance")).isNotEmptyFile());
    } finally {
      instances.destroyForcibly().waitFor();
    }
  }

  @Test
  void aVerbBeginsNoCommitAfterItsCallerHasLeft() {
    String jobs =
        IntStream.range(0, 300)
            .mapToObj("{\"name\": \"part-%d\", \"image\": \"none\"}\n"::formatted)
            .collect(Collectors.joining());
    var leavesEarly =
        new VerbContext.InManager(
            Optional.empty(), () -> !isStored("part-0"), new RefusalLog(store.client()));
    var input = new ByteArrayInputStream(jobs.getBytes(StandardCharsets.UTF_8));
    var context = new VerbContext(store, () -> store, Rights.ALL, input, Optional.of(leavesEarly));
    var verbs = BatchMain.commandLine().getSubcommands();
    ClusterVerb verb = Objects.requireNonNull(verbs.get("submit-file")).getCommand();
    PrintWriter unread = new PrintWriter(Writer.nullWriter());

    int code =
        verb.runFor(
            new VerbCall("ordinal batch submit-file", List.of("-")), context, unread, unread);

    assertThat(code).isEqualTo(5);
    assertThat(isStored("part-0")).isTrue();
    assertThat(isStored("part-299")).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  @EnabledOnOs(OS.LINUX)
  void outputToAFullDiskExitsWith74(Via route) throws Exception {
    Path said = folder.resolve("full-" + route);
    ProcessBuilder command = route.batch("queue" + route.option(route.port()));

    Program.run(
        74,
        command
            .redirectErrorStream(false)
            .redirectError(said.toFile())
            .redirectOutput(new File("/dev/full")));

    assertThat(said).content().containsOnlyOnce("could not be written");
  }

  @ParameterizedTest
  @EnumSource
  void serversAndAddressesThatAreDownAreSkipped(Via route) throws Exception {
    String job = "failover-" + route;
    String servers = route.option(DEAD_PORT) + route.option("all.test", route.port());

    Program.run(0, route.batch("submit --image none " + job + servers, firstAddressDown()));

    assertThat(isStored(job)).isTrue();
  }

  @Test
  void anAgentTriesEveryAddressToo(@TempDir Path data) throws Exception {
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{'clusterName': 'agents'}");
    String options = "--processes --cluster agents --data " + data + " --manager http://all.test:";
    Process agent =
        program(AgentMain.class, options + manager.port(), firstAddressDown())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> ecs.call("ListContainerInstances", "{'cluster': 'agents'}"),
              listed -> listed.path("containerInstanceArns").size() == 1);
    } finally {
      agent.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"THIN_CLIENT", "WHOLE_PROGRAM"})
  void eachAddressNeedsTheCertificateOfTheName(Via route, @TempDir Path files) throws Exception {
    String names = "127.0.0.2 right.test wrong.test\n127.0.0.1 right.test wrong.test\n";
    String hosts = "-Djdk.net.hosts.file=" + Files.writeString(files.resolve("hosts"), names);
    List<String> issue = List.of("cert", "right.test", "--dir", files.toString());
    Program.run(0, new ProcessBuilder(PlainJvm.launcher(ServerMain.class).command(issue)));
    var tls = new TlsCredentials(new TlsSettings(files.resolve("right.test.pem"), null, null));
    String trust = "-D" + TlsSettings.AUTHORITIES + "=" + files.resolve("ca.pem");
    try (var relay =
        new FaultyRelay(
            tls.context().getServerSocketFactory(), route.port(), Fault.SILENCE, () -> false)) {
      Program.run(
          0, route.batch("list --manager https://right.test:" + relay.port(), hosts, trust));

      assertThat(
              Program.run(
                  3,
                  route.batch("list --manager https://wrong.test:" + relay.port(), hosts, trust)))
          .contains("certificate");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aChangeThatReachesNoServerExitsWith3(Via route) throws Exception {
    assertThat(Program.run(3, route.batch("cancel-all" + route.option(DEAD_PORT))))
        .doesNotContain(WARNING);
  }
}
