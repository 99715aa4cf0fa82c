package dev.ordinal.server;

import dev.ordinal.client.tls.Encryption;
import dev.ordinal.client.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.terminal.TlsOptions;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How a server encrypts what it sends and gets. */
final class EncryptionOptions {
  @Mixin private TlsOptions tls = new TlsOptions();

  @Option(
      names = "--peer-tls-cert",
      paramLabel = "FILE",
      description = "Another certificate for peers, if they have an authority of their own.")
  private @Nullable Path peerCertificate;

  @Option(names = "--peer-tls-key", paramLabel = "FILE", description = "As --tls-key.")
  private @Nullable Path peerKey;

  @Option(names = "--peer-tls-ca", paramLabel = "FILE", description = "As --tls-ca.")
  private @Nullable Path peerAuthorities;

  @Option(
      names = "--require-tls",
      description = "Refuse plaintext, and do not use it; without this, both are answered.")
  private boolean required;

  /** Reads the files; throws {@link IllegalArgumentException} if they are of no use. */
  ServerConfig.Tls read() {
    Optional<TlsSettings> clients = tls.settings();
    Optional<TlsSettings> peers = TlsSettings.of(peerCertificate, peerKey, peerAuthorities);
    return new ServerConfig.Tls(
        encryption(clients, TlsCredentials.Use.CLIENT_PORT),
        encryption(peers.or(() -> clients), TlsCredentials.Use.PEERS));
  }

  private Encryption encryption(Optional<TlsSettings> files, TlsCredentials.Use use) {
    return new Encryption(files.map(each -> new TlsCredentials(each, use)).orElse(null), required);
  }
}
