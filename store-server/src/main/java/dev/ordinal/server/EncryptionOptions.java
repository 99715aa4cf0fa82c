package dev.ordinal.server;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.terminal.TlsOptions;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The TLS options of a server. */
final class EncryptionOptions {
  @Mixin private TlsOptions tls = new TlsOptions();

  @Option(
      names = "--peer-tls-cert",
      paramLabel = "FILE",
      description = "A separate certificate for peer connections, if the peers have their own CA.")
  private @Nullable Path peerCertificate;

  @Option(
      names = "--peer-tls-key",
      paramLabel = "FILE",
      description = "The private key of --peer-tls-cert, if it is in a separate file.")
  private @Nullable Path peerKey;

  @Option(
      names = "--peer-tls-ca",
      paramLabel = "FILE",
      description = "The CA certificates that peer connections trust.")
  private @Nullable Path peerAuthorities;

  @Option(
      names = "--require-tls",
      description =
          "Refuse plaintext connections, and never open one. Without this option, the"
              + " ports accept both TLS and plaintext.")
  private boolean required;

  /** Reads the files; throws {@link IllegalArgumentException} if they are unusable. */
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
