package dev.ordinal.node.enrol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.LostAddress;
import dev.ordinal.node.folder.Networking;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.ClusterKey;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.node.registry.Profiles;
import dev.ordinal.node.verb.InitVerb;
import dev.ordinal.node.verb.PrepareStopVerb;
import dev.ordinal.node.verb.RecoverVerb;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.StoreLineage;
import dev.ordinal.server.data.Succession;
import dev.ordinal.server.data.UnsafeRecovery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/** What a server does without its store. */
class JoinPortIT {
  private static final Duration LIFE = Duration.ofDays(90);

  private final NodeFolder folder;
  private final Endpoints endpoints;

  JoinPortIT(@TempDir Path dir) throws IOException {
    Map<Port, Integer> ports = Maps.toMap(List.of(Port.values()), _ -> Ports.free(1).getFirst());
    this.folder = new NodeFolder(dir);
    this.endpoints = new Endpoints("127.0.0.1", ports);
    new Setup(
            folder,
            new Applicant(
                "a", Role.SERVER, endpoints, Networking.PLAIN, false, List.of(), Map.of()))
        .init("default", new Realm("r", "1"), LIFE, Profile.SMALL);
  }

  @Test
  void aCertificateGetsANewKeyAfterHalfOfItsLife() {
    ServerCredentials credentials = new ServerCredentials(folder, folder.settings());
    var first = Pem.read(folder.certificate()).privateKey();
    credentials.renew(Instant.now().plus(Duration.ofDays(44)));
    assertThat(Pem.read(folder.certificate()).privateKey()).isEqualTo(first);
    credentials.renew(Instant.now().plus(Duration.ofDays(46)));
    assertThat(Pem.read(folder.certificate()).privateKey()).isNotEqualTo(first);
  }

  @Test
  void aCertificateOfAnOlderFolderIsKept() throws IOException {
    String before = Files.readString(folder.certificate());
    Files.delete(folder.keys().resolve("server.names"));

    new ServerCredentials(folder, folder.settings()).renew(Instant.now());

    assertThat(folder.certificate()).hasContent(before);
  }

  @Test
  void aCallThatAnOlderServerLacksGoesToTheNext() throws IOException {
    HttpsServer older =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    TlsSettings tls =
        new TlsSettings(folder.certificate(), folder.certificate(), folder.authority());
    older.setHttpsConfigurator(new HttpsConfigurator(new TlsCredentials(tls).context()));
    older.start();
    Endpoints first = new Endpoints("127.0.0.1", Map.of(Port.JOIN, older.getAddress().getPort()));
    try (JoinClient client = new JoinClient(folder)) {
      assertThatThrownBy(() -> client.announce(List.of(first, endpoints), "a", "127.0.0.1", "1"))
          .hasMessageContaining(endpoints.address(Port.JOIN));
    } finally {
      older.stop(0);
    }
  }

  @Test
  void aWrongClockIsNamed() {
    Instant past = Instant.parse("2001-01-01T00:00:00Z");
    assertThatThrownBy(() -> Setup.requirePlausible(past)).hasMessageContaining("set the clock");
    assertThatThrownBy(() -> new ServerCredentials(folder, folder.settings()).makeValid(past))
        .hasMessageContaining("the clock is outside");
  }

  @Test
  void aRecoveredServerForgetsTheOthersAndTheyLearnOfIt(@TempDir Path other) throws Exception {
    Endpoints elsewhere = new Endpoints("127.0.0.1", Map.of(Port.JOIN, Ports.free(1).getFirst()));
    NodeFolder lost = new NodeFolder(other);
    lost.save(
        new Applicant("b", Role.SERVER, elsewhere, Networking.PLAIN, false, List.of(), Map.of())
            .in("default", new Realm("r", "1"), LIFE));
    StoreLineage store = StoreLineage.of(folder.replica());
    Formatting.newcomer(lost.replica(), store.cluster(), store.history(), 2, store.profile());
    List.of(folder, lost).forEach(each -> each.saveServers(List.of(endpoints, elsewhere)));
    var _ = new UnsafeRecovery(folder.replica()).run();

    CompletableFuture<String> why = new CompletableFuture<>();
    try (ServerAccess server = new ServerAccess(folder);
        var _ = JoinHandler.listen(server, () -> "", _ -> {});
        JoinClient client = new JoinClient(folder);
        var _ = new SuccessorWatch(lost, client, why::complete)) {
      assertThat(folder.servers()).containsExactly(endpoints);
      assertThat(why.get()).startsWith("the cluster was recovered at 127.0.0.1, so b was removed");
    }
  }

  @Test
  void anAnswerOfAnOlderServerNamesNoRemoval() {
    String answer = "{\"known\":false,\"servers\":[]}";
    assertThat(JsonMapper.shared().readValue(answer, Messages.Servers.class).removedAt()).isEmpty();
  }

  @Test
  void aNewAddressReachesTheReplicaTheCertificateAndTheListOfServers() throws Exception {
    Files.writeString(
        folder.replicaConfig(), "listen-peers = 127.0.0.1:9\n", StandardOpenOption.APPEND);
    Networking nat = new Networking(Optional.of("127.0.0.1"), List.of("api.example"), false);
    AddressChange change = new AddressChange(folder, folder.settings().at("127.0.0.2", nat));
    change.apply();
    change.apply();

    Endpoints moved = endpoints.at("127.0.0.2");
    assertThat(folder.servers()).containsExactly(moved);
    assertThat(Files.readAllLines(folder.replicaConfig()))
        .filteredOn(line -> line.contains("127.0.0."))
        .containsExactlyInAnyOrder(
            "address=" + moved.replicaAddress(),
            "listen-peers = 127.0.0.1:9",
            "listen-clients=" + endpoints.address(Port.CLIENTS),
            "listen-metrics=" + endpoints.address(Port.METRICS));
    assertThat(
            Pem.read(folder.certificate()).certificates().getFirst().getSubjectAlternativeNames())
        .map(name -> name.getLast().toString())
        .contains("127.0.0.2", "api.example");
  }

  @Test
  void aPinDoesNotMatchItsAuthorityWithAnotherCertificateBehindIt() {
    Pem real = Pem.read(folder.authority());
    Pem extended = new Pem(real.file(), real.text() + Pem.read(folder.certificate()).text());
    assertThat(JoinToken.pinOf(extended)).isNotEqualTo(JoinToken.pinOf(real));
  }

  @Test
  void plaintextAndMalformedRequestsAreRefused() throws Exception {
    try (ServerAccess server = new ServerAccess(folder);
        var _ = JoinHandler.listen(server, () -> "", _ -> {});
        HttpClient http = JoinClient.trusting(folder.authority())) {
      assertThat(post(http, "http", "{}").body()).contains("takes only https");
      for (String body : List.of("", "null", "[]", "{}", "{\"name\":null}")) {
        assertThat(post(http, "https", body).statusCode()).as(body).isEqualTo(400);
      }
    }
  }

  @Test
  void eachPortInUseIsRefusedBeforeTheSetup(@TempDir Path other) throws IOException {
    Setup setup =
        new Setup(
            new NodeFolder(other),
            new Applicant(
                "b", Role.SERVER, endpoints, Networking.PLAIN, false, List.of(), Map.of()));
    for (Port port : Port.values()) {
      try (var _ = new ServerSocket(endpoints.port(port), 1, InetAddress.getLoopbackAddress())) {
        assertThatThrownBy(() -> setup.init("default", new Realm("r", "1"), LIFE, Profile.SMALL))
            .hasMessageContaining("--port " + port);
      }
    }
  }

  @Test
  void aServerThatIsTooSlowForTheFirstHandshakeIsAskedAgain() throws Exception {
    int port = endpoints.port(Port.JOIN);
    try (JoinClient client = new JoinClient(folder);
        ServerAccess server = new ServerAccess(folder);
        ServerSocket silent = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      FutureTask<Messages.Progress> removal =
          new FutureTask<>(() -> client.remove("no name", false));
      Thread.ofVirtual().start(removal);
      try (var _ = accepted(silent);
          var _ = JoinHandler.listen(server, () -> "", _ -> {})) {
        assertThatThrownBy(removal::get).hasMessageContaining("no name");
      }
    }
  }

  @Test
  void certificatesOfNeighbouringStepsOfARotationTrustEachOther(@TempDir Path copies)
      throws Exception {
    KeyBundle first = folder.bundle().read();
    KeyBundle added =
        first.adding(
            new KeyBundle.Keys("next", CertificateFolder.newAuthority(), ClusterKey.random()),
            Optional.empty());
    List<TlsCredentials> steps = new ArrayList<>();
    for (KeyBundle each : List.of(first, added, added.advanced(), added.advanced().advanced())) {
      folder.bundle().install(each);
      new ServerCredentials(folder, folder.settings()).renew(Instant.now());
      steps.add(
          new TlsCredentials(
              TlsSettings.of(
                  Files.copy(folder.certificate(), copies.resolve(each.revision() + ".pem")))));
    }
    for (int i = 1; i < steps.size(); i++) {
      steps.get(i).verifyCaller(steps.get(i - 1).chain());
      steps.get(i - 1).verifyCaller(steps.get(i).chain());
    }
    assertThatThrownBy(() -> steps.getLast().verifyCaller(steps.getFirst().chain()))
        .isInstanceOf(CertificateRefused.class);
  }

  @Test
  void onlyASuccessorWithTheClustersKeyStopsAServer() {
    List<String> stops = new ArrayList<>();
    try (ServerAccess server = new ServerAccess(folder)) {
      JoinService service = new JoinService(server, () -> "", stops::add);
      UUID next = Succession.after(server.history());
      String ofOwn = server.key().vouchFor(server.history(), "b");
      var _ = service.successor(new Messages.Successor(server.history(), "b", ofOwn));
      assertThatThrownBy(() -> service.successor(new Messages.Successor(next, "b", ofOwn)))
          .hasMessageContaining("only a server");
      assertThat(stops).isEmpty();
      var _ =
          service.successor(new Messages.Successor(next, "b", server.key().vouchFor(next, "b")));
      assertThat(stops).singleElement().asString().contains("recovered at b");
    }
  }

  @Test
  void theMetricsShowTheFirstProfileToExpire() {
    Instant now = Instant.now();
    List<Profiles.Entry> profiles =
        Stream.of(-1, 5, 7, 9)
            .map(seconds ->
                new Profiles.Entry(
                    "p",
                    "s",
                    now.plusSeconds(seconds),
                    seconds == 5,
                    Optional.empty(),
                    Optional.empty()))
            .toList();
    assertThat(NodeMetrics.text(folder, profiles, now))
        .contains(
            "ordinal_node_profile_remaining_seconds 7\n",
            "ordinal_node_authority_remaining_seconds 315")
        .doesNotContain("backup");
  }

  @Test
  void aStoppedServerIsNotTakenForALostOne() {
    folder.saveServers(List.of(endpoints, endpoints.at("127.0.0.2"), endpoints.at("127.0.0.3")));
    assertThatThrownBy(new Survivors(folder)::requireMinority)
        .hasMessageContainingAll("127.0.0.2", "ordinal node start", "--force");
  }

  @Test
  void aRemovedServerIsNotRecovered() {
    folder.saveRemoval("a was removed");
    RecoverVerb verb =
        CommandLine.populateCommand(
            new RecoverVerb(), "--dir=" + folder.dir(), "--accept-loss", "--force");
    assertThatThrownBy(verb::call).hasMessage("a was removed");
  }

  @Test
  void aRepeatedInitKeepsTheOptionsThatItOmits(@TempDir Path other) throws Exception {
    String ports =
        Stream.of(Port.values())
            .map(port -> port + "=" + endpoints.port(port))
            .collect(Collectors.joining(","));
    init(
        other,
        "--address=127.0.0.1 --name=b --cluster=shop --region=r --account=1 --tls-name=api"
            + " --listen=127.0.0.1 --certificate-life=1d --store-profile=LARGE --agent"
            + " --port=%s -- --docker --cpu 512".formatted(ports));
    NodeSettings first = new NodeFolder(other).settings();

    init(other, "--address=127.0.0.1");

    assertThat(new NodeFolder(other).settings()).isEqualTo(first);
    assertThatThrownBy(() -> init(other, "--address=127.0.0.1 --cluster=default"))
        .hasMessageContaining("other options");
    assertThatThrownBy(() -> init(other, "--address=127.0.0.1 -- --cpu 256"))
        .hasMessageContaining("other options");
  }

  @Test
  void aNewAgentMustBeToldHowItRunsTasks(@TempDir Path other) {
    assertThatThrownBy(() -> init(other, "--address=203.0.113.1 --name=b --agent"))
        .hasMessageContainingAll("'-- --docker'", "'-- --processes'");
    assertThat(other).isEmptyDirectory();
  }

  @Test
  void eachMessageAboutAChangedAddressNamesItsCommand() {
    String command = "'ordinal node address";
    assertThat(LostAddress.of(folder.settings())).isEmpty();
    assertThatThrownBy(() -> init(folder.dir(), "--address=127.0.0.2"))
        .hasMessageContaining(command + " 127.0.0.2'");
    assertThatThrownBy(() -> init(folder.dir(), "--address=127.0.0.1 --tls-name=api"))
        .hasMessageContaining(command);
    try (JoinClient client = new JoinClient(folder)) {
      assertThatThrownBy(() -> client.remove("b", false)).hasMessageContaining(command);
    }
    folder.save(folder.settings().at("203.0.113.1", Networking.PLAIN));
    RecoverVerb recover = CommandLine.populateCommand(new RecoverVerb(), "--dir=" + folder.dir());
    assertThatThrownBy(recover::call).hasMessageContainingAll("203.0.113.1", command);
  }

  @Test
  void aMachineThatHasMissedANewAuthorityIsToldToReconnect(@TempDir Path other) throws Exception {
    Path former =
        Files.writeString(other.resolve("ca.pem"), CertificateFolder.newAuthority().certificate());
    try (ServerAccess server = new ServerAccess(folder);
        var _ = JoinHandler.listen(server, () -> "", _ -> {});
        JoinClient client = new JoinClient(folder, former)) {
      assertThatThrownBy(() -> client.remove("b", false))
          .hasMessageContaining("reconnect SERVER --token")
          .hasMessageNotContainingAny("--tls-ca", "firewall");
    }
  }

  @Test
  void aNodeThatCouldNotStartAgainIsNotStopped() throws IOException {
    PrepareStopVerb verb =
        CommandLine.populateCommand(new PrepareStopVerb(), "--dir=" + folder.dir());
    folder.bundle().install(folder.bundle().read());
    for (String name : List.of("node.conf", "servers.json", "keys/agent.key", "keys/bundle.json")) {
      Path file = folder.dir().resolve(name);
      String good = Files.readString(file);
      Files.writeString(file, "typo");
      assertThatThrownBy(verb::call).hasMessageContaining(name);
      Files.writeString(file, good);
    }
  }

  private static void init(Path dir, String options) throws Exception {
    String[] words =
        Stream.concat(Stream.of("--no-start", "--dir=" + dir), Stream.of(options.split(" ")))
            .toArray(String[]::new);
    CommandLine line = new CommandLine(new InitVerb()).setCaseInsensitiveEnumValuesAllowed(true);
    line.parseArgs(words);
    assertThat(line.<InitVerb>getCommand().call()).isZero();
  }

  /** Accepts one connection, and frees the port. */
  private static Socket accepted(ServerSocket listener) throws IOException {
    try (listener) {
      return listener.accept();
    }
  }

  private HttpResponse<String> post(HttpClient http, String scheme, String body) throws Exception {
    URI uri = URI.create(scheme + "://" + endpoints.address(Port.JOIN) + Messages.JOIN);
    return http.send(
        HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
