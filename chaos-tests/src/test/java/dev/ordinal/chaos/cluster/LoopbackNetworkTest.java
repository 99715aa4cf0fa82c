package dev.ordinal.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Node 2 listens, node 1 and a client dial it. */
@Timeout(120)
class LoopbackNetworkTest {
  private static final Duration FOREVER = Duration.ofDays(1);

  private final LoopbackNetwork network = new LoopbackNetwork();
  private ServerSocket replica;
  private int door;

  /** Both ends of one connection. */
  private record Line(Socket dialler, Socket replica) {
    void ask(String text) throws IOException {
      send(dialler, text);
    }

    void answer(String text) throws IOException {
      send(replica, text);
    }

    private static void send(Socket from, String text) throws IOException {
      from.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }
  }

  @BeforeEach
  void listen() throws IOException {
    replica = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    door = network.before(2, replica.getLocalPort());
  }

  @AfterEach
  void close() throws IOException {
    network.close();
    replica.close();
  }

  @Test
  void whatIsSentOnACutWayArrivesWhenItIsHealed() throws IOException {
    Line line = connect(1);
    network.set(1, 2, new LinkState.Cut());
    line.ask("question");
    awaitHarm(1);
    assertThat(line.replica.getInputStream().available()).isZero();

    network.heal();
    assertThat(heard(line.replica, 8)).isEqualTo("question");
  }

  @Test
  void aLargeMessageHoldsUpOnlyItsOwnConnection() throws IOException {
    Line entries = connect(1);
    Line heartbeats = connect(1);
    network.set(1, 2, new LinkState.SmallOnly(4));
    entries.ask("large");
    awaitHarm(1);
    entries.ask("s");
    heartbeats.ask("beat");
    assertThat(heard(heartbeats.replica, 4)).isEqualTo("beat");
    assertThat(entries.replica.getInputStream().available()).isZero();

    network.heal();
    assertThat(heard(entries.replica, 6)).isEqualTo("larges");
  }

  @Test
  void aCutHoldsOneWayBetweenTwoOnly() throws IOException {
    Line peers = connect(1);
    Line clients = connect(Network.CLIENTS);
    network.set(1, 2, new LinkState.Cut());
    peers.answer("back");
    clients.ask("other");
    assertThat(heard(peers.dialler, 4)).isEqualTo("back");
    assertThat(heard(clients.replica, 5)).isEqualTo("other");
    assertThat(network.harmed()).isZero();
  }

  /** Also where only the way back is cut: a greeting needs both. */
  @Test
  void nobodyIsConnectedWhileEitherWayIsCut() throws IOException {
    network.set(2, 1, new LinkState.Cut());
    try (Socket early = dial(1)) {
      awaitHarm(1);
      network.set(1, 2, new LinkState.Cut());
      try (Socket late = dial(1)) {
        awaitHarm(2);
        Line client = connect(Network.CLIENTS);
        client.ask("first");
        assertThat(heard(client.replica, 5)).isEqualTo("first");

        network.heal();
        assertThat(replica.accept().isConnected()).isTrue();
        assertThat(replica.accept().isConnected()).isTrue();
        assertThat(late.isConnected() && early.isConnected()).isTrue();
      }
    }
  }

  @Test
  void aSlowWayKeepsTheOrder() throws IOException {
    Line line = connect(1);
    network.set(1, 2, new LinkState.Slow(Duration.ofMillis(5), Duration.ofMillis(20)));
    StringBuilder sent = new StringBuilder();
    for (int i = 100; i < 150; i++) {
      line.ask(Integer.toString(i));
      sent.append(i);
    }
    assertThat(heard(line.replica, sent.length())).isEqualTo(sent.toString());
    assertThat(network.harmed()).isPositive();
  }

  @Test
  void newWeatherHoldsForWhatIsUnderWay() throws IOException {
    Line line = connect(1);
    network.set(1, 2, new LinkState.Slow(FOREVER, Duration.ZERO));
    line.ask("late");
    awaitHarm(1);
    network.set(1, 2, new LinkState.Slow(Duration.ZERO, Duration.ZERO));
    assertThat(heard(line.replica, 4)).isEqualTo("late");
  }

  @Test
  void aNarrowWayLetsAFewBytesThroughAtATime() throws IOException {
    Line line = connect(1);
    network.set(1, 2, new LinkState.Narrow(1));
    line.ask("drop by drop");
    assertThat(heard(line.replica, 1)).isEqualTo("d");
    awaitHarm(1);

    network.heal();
    assertThat(heard(line.replica, 11)).isEqualTo("rop by drop");
  }

  @Test
  void aResetBreaksTheConnectionsOfTwoAndNoOthers() throws IOException {
    Line peers = connect(1);
    Line clients = connect(Network.CLIENTS);
    network.reset(2, 1);
    assertThatThrownBy(() -> heard(peers.dialler, 1)).isInstanceOf(SocketException.class);
    assertThatThrownBy(() -> heard(peers.replica, 1)).isInstanceOf(SocketException.class);
    clients.ask("still there");
    assertThat(heard(clients.replica, 11)).isEqualTo("still there");
    assertThat(network.harmed()).isEqualTo(1);
  }

  @Test
  void anEndIsHeardBehindWhatWasSentBeforeIt() throws IOException {
    Line line = connect(1);
    line.ask("last words");
    line.dialler.close();
    assertThat(heard(line.replica, 20)).isEqualTo("last words");
  }

  @Test
  void whoeverDialsADeadReplicaIsTurnedAway() throws IOException {
    replica.close();
    try (Socket dialler = dial(1)) {
      assertThatThrownBy(() -> heard(dialler, 1)).isInstanceOf(SocketException.class);
    }
  }

  private void awaitHarm(long times) {
    await().until(() -> network.harmed() >= times);
  }

  private Line connect(int from) throws IOException {
    return new Line(dial(from), replica.accept());
  }

  private Socket dial(int from) throws IOException {
    InetAddress origin =
        from == Network.CLIENTS
            ? InetAddress.getLoopbackAddress()
            : InetAddress.getByName(network.origin(from));
    return new Socket(InetAddress.getLoopbackAddress(), door, origin, 0);
  }

  /** This many bytes, or all until the end. */
  private static String heard(Socket by, int bytes) throws IOException {
    return new String(by.getInputStream().readNBytes(bytes), StandardCharsets.US_ASCII);
  }
}
