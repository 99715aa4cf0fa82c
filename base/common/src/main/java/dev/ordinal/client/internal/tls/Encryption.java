package dev.ordinal.client.internal.tls;

import dev.ordinal.client.tls.TlsSettings;
import org.jspecify.annotations.Nullable;

/**
 * Whether connections are encrypted. While a running store migrates to TLS, a port accepts both
 * protocols, and a caller falls back to plaintext if the other side has no TLS.
 *
 * @param credentials null: plaintext only
 * @param required whether plaintext is refused, and not used
 */
public record Encryption(@Nullable TlsCredentials credentials, boolean required) {
  public static final Encryption NONE = new Encryption(null, false);

  /** The system property that refuses plaintext at the HTTP ports of this process. */
  public static final String REQUIRED = "ordinal.tls.required";

  public Encryption {
    if (required && credentials == null) {
      throw new IllegalArgumentException(
          "tls-cert is missing: require-tls needs the certificate of this node; './ordinal cert'"
              + " makes one");
    }
  }

  /** The setting for this process's HTTP ports, with the certificate from {@link TlsSettings}. */
  public static Encryption ofProcess() {
    return new Encryption(
        TlsSettings.ofProcess()
            .filter(settings -> settings.certificate() != null)
            .map(TlsCredentials::new)
            .orElse(null),
        Boolean.getBoolean(REQUIRED));
  }
}
