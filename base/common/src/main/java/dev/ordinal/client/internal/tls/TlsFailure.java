package dev.ordinal.client.internal.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Explains failed TLS handshakes. */
public final class TlsFailure {
  private TlsFailure() {}

  /** A readable explanation, if {@code failure} or one of its causes is a TLS error. */
  public static Optional<String> explain(@Nullable Throwable failure) {
    String general = null;
    for (@Nullable Throwable each = failure; each != null; each = each.getCause()) {
      String special = special(each);
      if (special != null) {
        return Optional.of(special);
      }
      if (each instanceof SSLException) {
        general = "TLS failed: " + each.getMessage();
      }
    }
    return Optional.ofNullable(general);
  }

  private static @Nullable String special(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    if (failure instanceof NotSslRecordException) {
      return "it does not speak TLS: start it with --tls-cert, or leave that out here";
    }
    if (failure instanceof CertificateRefused) {
      return message;
    }
    // The JDK and BoringSSL have their own words for an alert.
    if (failure instanceof SSLException
        && (message.contains("fatal alert") || message.contains("_ALERT_"))) {
      return "it refused the certificate of this program, or needs one (%s): see --tls-cert"
          .formatted(message);
    }
    return null;
  }
}
