package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.server.data.Stores;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerExit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** How a server that cannot start says so, and with which exit code. */
class ServerMainTest {
  private static final String CLUSTER = "6e2ba8a7-9df2-4b7a-bd12-2e8f8d1c6a11";
  private static final String OTHER = "00000000-0000-4000-8000-000000000001";

  private final PrintStream standardError = System.err;
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  private final String members = TestCluster.loopback(1).toString();

  @TempDir private Path folder;

  @BeforeEach
  void listen() {
    System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void stopListening() {
    System.setErr(standardError);
  }

  @Test
  void anUnknownFlagOrABadValueIsAUsageError() {
    assertThat(server("--colour", "red")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("'--colour'").contains("see 'ordinal server --help'");
    assertThat(run("server", "--dir", "d", "--node", "one")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("--node").contains("'one'");
    assertThat(server("--read-threads", "0")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("--read-threads must be 1 to 64, was 0");
    assertThat(server("--scrub-rate", "-1")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("--scrub-rate must be 0 to 65536, was -1");
    assertThat(server("--scrub-rate", "0")).isEqualTo(ServerExit.UNFORMATTED.code());
    assertThat(said()).contains("is not formatted");
    assertThat(server("--snapshot-rate", "0")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("--snapshot-rate must be 1 to 65536, was 0");
    assertThat(server("--tick-millis", "0")).isEqualTo(ServerExit.USAGE.code());
    assertThat(server("--log-bytes-max", "0")).isEqualTo(ServerExit.USAGE.code());
    assertThat(server("--heartbeat-ticks", "90")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("heartbeatTicks").contains("was 90");
  }

  /** Without a label of its own, an option shows the name of a variable: {@code <tickMillis>}. */
  @Test
  void whatAnOptionTakesHasAName() {
    for (Object verb :
        List.of(
            new ServerCommand(Stores.DIRECT), new FormatCommand(), new UnsafeRecoverCommand())) {
      String help = new CommandLine(verb).getUsageMessage();
      assertThat(help).contains("--dir=DIR").doesNotContain("=<");
    }
  }

  @Test
  void membersThatMakeNoSenseAreAUsageError() {
    assertThat(
            run("format", "--dir", "d", "--node", "2", "--cluster", CLUSTER, "--members", members))
        .isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("node 2 is not one of the members [1]");
    assertThat(
            run("format", "--dir", "d", "--node", "1", "--cluster", CLUSTER, "--members", "1=no"))
        .isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("'1=no' is not NODE=PEERHOST:PORT/CLIENTHOST:PORT");
  }

  @Test
  void anAddressThatOthersCannotDialIsAUsageError() {
    String here = "replica_1:7101/replica_1:7001";
    assertThat(
            run(
                "format",
                "--dir",
                "d",
                "--node",
                "1",
                "--cluster",
                CLUSTER,
                "--members",
                "1=" + here))
        .isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("members: others cannot dial 'replica_1:7101': a host name has");
    assertThat(format()).isEqualTo(ServerExit.OK.code());
    assertThat(server("--address", here)).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("others cannot dial 'replica_1:7101'");
    assertThat(server("--join", "replica_2:7101")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("others cannot dial 'replica_2:7101'");
  }

  @Test
  void anUnknownKeyOfTheFileIsNamedWithThoseThatAreKnown() throws IOException {
    Path config = Files.writeString(folder.resolve("config"), "colour=red\n");
    assertThat(run("server", "--config", config.toString())).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("unknown key 'colour'").contains("join").contains("tick-millis");
    assertThat(run("server", "--config", "no-such-file")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("there is no configuration file no-such-file");
  }

  @Test
  void theRangeOfAnOptionHoldsInTheFileToo() throws IOException {
    Path config = Files.writeString(folder.resolve("config"), "read-threads=65\n");
    assertThat(server("--config", config.toString())).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("read-threads must be 1 to 64, was 65");
  }

  @Test
  void theFileSaysWhatTheCommandLineDoesNot() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("config"),
            "\uFEFFdir = %s\nNode=7 \naddress=nowhere\n".formatted(folder));
    assertThat(run("server", "--config", config.toString())).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("'nowhere' is not PEERHOST:PORT/CLIENTHOST:PORT");
    assertThat(run("server", "--config", config.toString(), "--address", members.substring(2)))
        .isEqualTo(ServerExit.UNFORMATTED.code());
  }

  @Test
  void aDirectoryThatWasNeverFormattedIsRefused() {
    assertThat(server()).isEqualTo(ServerExit.UNFORMATTED.code());
    assertThat(said())
        .contains(
            "is not formatted: run 'ordinal format' once",
            "'ordinal format --join' with its old number");
  }

  @Test
  void aDirectoryIsFormattedOnlyOnceAndIsForItsOwnerAlone() throws IOException {
    assertThat(format()).isEqualTo(ServerExit.OK.code());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(dir()))))
        .isEqualTo("rwx------");
    assertThat(format()).isEqualTo(ServerExit.NOT_EMPTY.code());
    assertThat(said()).contains("cannot format");
  }

  @Test
  void formattingNeedsTheClustersIdentity() {
    assertThat(run("format", "--dir", dir(), "--node", "1", "--members", members))
        .isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("--cluster is missing: choose a UUID");
    assertThat(run("format", "--dir", dir(), "--node", "1", "--cluster", CLUSTER))
        .isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("--members is missing").contains("or use --join");
  }

  @Test
  void theDirectoryOfAnotherClusterOrNodeIsRefused() {
    assertThat(format()).isEqualTo(ServerExit.OK.code());
    assertThat(server("--cluster", OTHER)).isEqualTo(ServerExit.OTHER_OWNER.code());
    assertThat(said()).contains(CLUSTER).contains(OTHER);
    assertThat(run("server", "--dir", dir(), "--node", "2"))
        .isEqualTo(ServerExit.OTHER_OWNER.code());
  }

  @Test
  void aNodeThatJoinsMustSayWhereItIsAndNamesNoMembers() {
    String[] join = {"format", "--dir", dir(), "--node", "4", "--cluster", CLUSTER, "--join"};
    String[] both = Arrays.copyOf(join, join.length + 2);
    both[join.length] = "--members";
    both[join.length + 1] = members;
    assertThat(run(both)).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("--members and --join exclude each other");
    assertThat(run(join)).isEqualTo(ServerExit.OK.code());
    assertThat(run("server", "--dir", dir(), "--node", "4")).isEqualTo(ServerExit.USAGE.code());
    assertThat(said()).contains("address is missing").contains("--address PEERHOST:PORT");
  }

  @Test
  void aPortInUseIsNamed() throws IOException {
    assertThat(format()).isEqualTo(ServerExit.OK.code());
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      assertThat(server("--listen-peers", address)).isEqualTo(ServerExit.CANNOT_LISTEN.code());
      assertThat(said()).contains("cannot listen on " + address + " for peers");
      assertThat(server("--listen-clients", address)).isEqualTo(ServerExit.CANNOT_LISTEN.code());
      assertThat(said())
          .contains("cannot listen on " + address + " for clients", "choose another port")
          .doesNotContain("node address");
    }
  }

  @Test
  void anAddressOfAnotherMachineToListenOnIsNoPortInUse() {
    assertThat(format()).isEqualTo(ServerExit.OK.code());
    assertThat(server("--listen-peers", "192.0.2.1:7100"))
        .isEqualTo(ServerExit.CANNOT_LISTEN.code());
    assertThat(said())
        .contains("cannot listen on 192.0.2.1:7100", "ordinal node address")
        .doesNotContain("another port");
  }

  /** Else every connection to a peer would fail, and nobody would say why. */
  @Test
  void anAddressOfAnotherMachineToDialFromIsNamed() {
    assertThat(format()).isEqualTo(ServerExit.OK.code());
    assertThat(server("--dial-from", "192.0.2.1")).isEqualTo(ServerExit.CANNOT_LISTEN.code());
    assertThat(said()).contains("cannot dial from 192.0.2.1");
  }

  @Test
  void aDirectoryOfANewerVersionIsRefused() throws IOException {
    assertThat(format()).isEqualTo(ServerExit.OK.code());
    for (String name : new String[] {"identity", "identity.copy"}) {
      Path file = folder.resolve("data").resolve(name);
      String text = Files.readString(file);
      Files.writeString(file, text.replaceFirst("format 2", "format 99"));
    }
    assertThat(server()).isEqualTo(ServerExit.OTHER_FORMAT.code());
  }

  private int format() {
    return run("format", "--dir", dir(), "--node", "1", "--members", members, "--cluster", CLUSTER);
  }

  /** Metrics are off: their port, 200 above the client port, is not reserved. */
  private int server(String... more) {
    Stream<String> first =
        Stream.of("server", "--dir", dir(), "--node", "1", "--listen-metrics", "off");
    return run(Stream.concat(first, Stream.of(more)).toArray(String[]::new));
  }

  private static int run(String... arguments) {
    return ServerMain.run(arguments);
  }

  private String dir() {
    return folder.resolve("data").toString();
  }

  /** What was said since the last time. */
  private String said() {
    String text = said.toString(StandardCharsets.UTF_8);
    said.reset();
    return text;
  }
}
