package dev.ordinal.terminal;

import dev.ordinal.client.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The files for TLS, by the same names in every program. All clients of the process use them, as if
 * it had been told by its system properties.
 */
public class TlsOptions {
  private @Nullable Path certificate;
  private @Nullable Path key;
  private @Nullable Path authorities;

  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "Switches TLS on: the certificate of this program, see './ordinal cert'.")
  void certificate(@Nullable Path file) {
    certificate = file;
    tell(TlsSettings.CERTIFICATE, file);
  }

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "Its private key, if that is in another file.")
  void key(@Nullable Path file) {
    key = file;
    tell(TlsSettings.KEY, file);
  }

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description =
          "The trusted authorities, if they are in another file; 'system': all that Java trusts.")
  void authorities(@Nullable Path file) {
    authorities = file;
    tell(TlsSettings.AUTHORITIES, file);
  }

  private static void tell(String property, @Nullable Path file) {
    if (file != null) {
      System.setProperty(property, file.toString());
    }
  }

  /**
   * What was typed; empty if that is nothing.
   *
   * @throws IllegalArgumentException if a file is missing
   */
  public Optional<TlsSettings> settings() {
    return TlsSettings.of(certificate, key, authorities);
  }
}
