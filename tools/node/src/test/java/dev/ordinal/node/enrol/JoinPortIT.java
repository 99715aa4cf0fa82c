package dev.ordinal.node.enrol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import dev.ordinal.client.tls.Pem;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.server.config.Profile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server does without its store. */
class JoinPortIT {
  private static final Duration LIFE = Duration.ofDays(90);

  private final NodeFolder folder;
  private final Endpoints endpoints;

  JoinPortIT(@TempDir Path dir) throws IOException {
    Map<Port, Integer> ports = Maps.toMap(List.of(Port.values()), _ -> Ports.free(1).getFirst());
    this.folder = new NodeFolder(dir);
    this.endpoints = new Endpoints("127.0.0.1", ports);
    new Setup(folder, new Applicant("a", Role.SERVER, endpoints, false, List.of(), Map.of()))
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
            new Applicant("b", Role.SERVER, endpoints, false, List.of(), Map.of()));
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
