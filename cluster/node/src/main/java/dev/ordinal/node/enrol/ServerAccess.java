package dev.ordinal.node.enrol;

import com.google.common.base.Suppliers;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.node.folder.LostAddress;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.ClusterKey;
import dev.ordinal.node.registry.Grants;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.registry.Tokens;
import dev.ordinal.server.data.StoreLineage;
import dev.ordinal.server.data.Succession;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** The store and the managers, with the credentials in a server's folder. */
public final class ServerAccess implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final NodeFolder folder;
  private final NodeSettings settings;
  private final ServerCredentials credentials;
  private final UUID history;
  private final OrdinalClient client;
  private final Supplier<HttpClient> http;
  private final ServerKeys keys = new ServerKeys(this);

  /**
   * Renews the certificates first, if they are due. After a recovery, it forgets the other servers.
   */
  public ServerAccess(NodeFolder folder) {
    this.folder = folder;
    this.settings = folder.settings();
    if (settings.role() != Role.SERVER) {
      throw new IllegalArgumentException(
          "%s is a worker; run this on a server".formatted(settings.name()));
    }
    LostAddress.of(settings).ifPresent(why -> System.err.println("warning: " + why));
    this.http = Suppliers.memoize(() -> JoinClient.trusting(folder.authority()));
    this.credentials = new ServerCredentials(folder, settings);
    credentials.renew(Instant.now());
    this.history = StoreLineage.of(folder.replica()).history();
    if (Succession.isRecovered(history) && !folder.hasServersOf(history)) {
      folder.saveServers(List.of(settings.endpoints()));
      folder.markServersOf(history);
    }
    this.client =
        OrdinalClient.builder(
                folder.servers().stream().map(each -> each.address(Port.CLIENTS)).toList())
            .name("node")
            .tls(TlsSettings.of(folder.certificate()))
            .build();
  }

  Instances instances() {
    Signer signer =
        new Signer(
            credentials.adminIdentity(), credentials.adminSecret(), settings.realm().region());
    return new Instances(
        new ManagerClient(
                http.get(),
                () -> folder.servers().stream().map(each -> each.url(Port.MANAGER)).toList(),
                Optional.of(signer))
            .within(PATIENCE));
  }

  public NodeFolder folder() {
    return folder;
  }

  public NodeSettings settings() {
    return settings;
  }

  public ServerCredentials credentials() {
    return credentials;
  }

  public OrdinalClient client() {
    return client;
  }

  /** The history of this server's replica. */
  public UUID history() {
    return history;
  }

  ClusterKey key() {
    return credentials.key();
  }

  Machines machines() {
    return new Machines(client);
  }

  public Tokens tokens() {
    return new Tokens(client, key());
  }

  public Grants grants() {
    return new Grants(client);
  }

  ServerKeys keys() {
    return keys;
  }

  @Override
  public void close() {
    client.close();
  }
}
