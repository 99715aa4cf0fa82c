package dev.ordinal.client.tls;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files with a program's identity and trusted authorities. One file may contain all of it,
 * as those of {@code ./ordinal cert} do.
 *
 * @param certificate the program's certificate and its intermediates; null if it has none
 * @param key the private key of {@code certificate}; null: it is in the same file
 * @param authorities the certificates of all that are trusted, or {@link #SYSTEM}; null: the roots
 *     in the file of {@code certificate}. Without any, a client trusts the servers that Java
 *     trusts, and a server trusts no caller
 */
public record TlsSettings(
    @Nullable Path certificate, @Nullable Path key, @Nullable Path authorities) {
  /** The system property for {@link #certificate}. */
  public static final String CERTIFICATE = "ordinal.tls.cert";

  /** The system property for {@link #key}. */
  public static final String KEY = "ordinal.tls.key";

  /** The system property for {@link #authorities}. */
  public static final String AUTHORITIES = "ordinal.tls.ca";

  /** As {@link #authorities}: all that the Java runtime trusts. A file is {@code ./system}. */
  public static final Path SYSTEM = Path.of("system");

  public TlsSettings {
    if (certificate == null && (key != null || authorities == null)) {
      throw new IllegalArgumentException(
          "tls-cert is missing: name the file with the certificate that belongs to the key");
    }
  }

  /** One file with certificate, key and authorities. */
  public static TlsSettings of(Path file) {
    return new TlsSettings(file, null, null);
  }

  /** Settings from optional command-line values; empty if all are null. */
  public static Optional<TlsSettings> of(
      @Nullable Path certificate, @Nullable Path key, @Nullable Path authorities) {
    return certificate == null && key == null && authorities == null
        ? Optional.empty()
        : Optional.of(new TlsSettings(certificate, key, authorities));
  }

  /**
   * What this process was told by the system properties {@code ordinal.tls.cert}, {@code
   * ordinal.tls.key} and {@code ordinal.tls.ca}; if there are none, by the environment variables
   * {@code ORDINAL_TLS_CERT}, {@code ORDINAL_TLS_KEY} and {@code ORDINAL_TLS_CA}. Empty: no TLS.
   */
  public static Optional<TlsSettings> ofProcess() {
    boolean told =
        Stream.of(CERTIFICATE, KEY, AUTHORITIES).anyMatch(System.getProperties()::containsKey);
    Function<String, @Nullable String> source = told ? System::getProperty : TlsSettings::variable;
    return of(
        file(source.apply(CERTIFICATE)), file(source.apply(KEY)), file(source.apply(AUTHORITIES)));
  }

  private static @Nullable String variable(String property) {
    return System.getenv(property.replace('.', '_').toUpperCase(Locale.ROOT));
  }

  private static @Nullable Path file(@Nullable String name) {
    return name == null || name.isBlank() ? null : Path.of(name);
  }
}
