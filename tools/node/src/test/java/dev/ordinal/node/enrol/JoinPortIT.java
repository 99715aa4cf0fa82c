package dev.ordinal.node.enrol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.ordinal.client.tls.Pem;
import dev.ordinal.client.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Networking;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.StoreLineage;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
        var _ = JoinHandler.listen(server);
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
        var _ = JoinHandler.listen(server);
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
          var _ = JoinHandler.listen(server)) {
        assertThatThrownBy(removal::get).hasMessageContaining("no name");
      }
    }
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
