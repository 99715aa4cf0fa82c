package dev.ordinal.server.net;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.Printable;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a caller has shown. The handshake proves only that the caller has its key,
 * so nothing else may read it from the session.
 *
 * <p>A certificate that was trusted once stays trusted on its connection, so that a rotation of
 * authorities interrupts nothing. A refused one is checked again, at most once a second.
 */
public final class CallerCertificate {
  private static final Logger LOG = LoggerFactory.getLogger(CallerCertificate.class);
  private static final String SESSION_KEY = "ordinal.certificate";
  private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Port port;
  private final List<X509Certificate> chain;
  private @Nullable CertificateRefused refusal;
  private long checkedNanos;

  private CallerCertificate(Port port, List<X509Certificate> chain) {
    this.port = port;
    this.chain = chain;
    check();
  }

  /** Null if the caller has shown none. */
  public static @Nullable CallerCertificate of(SSLSession session) {
    return (CallerCertificate) session.getValue(SESSION_KEY);
  }

  /** The caller's own certificate, if an authority of this port has signed it. */
  public synchronized X509Certificate verified() throws CertificateRefused {
    if (refusal != null && System.nanoTime() - checkedNanos >= RECHECK_NANOS) {
      check();
    }
    if (refusal != null) {
      throw refusal;
    }
    return chain.getFirst();
  }

  private void check() {
    checkedNanos = System.nanoTime();
    try {
      port.credentials.verifyCaller(chain);
      refusal = null;
    } catch (CertificateRefused e) {
      refusal = logged(e);
    }
  }

  /** Logs {@code refused}, unless the same was logged in the last minute, and returns it. */
  public CertificateRefused logged(CertificateRefused refused) {
    String why = String.valueOf(refused.getMessage());
    if (port.logged.asMap().putIfAbsent(why, true) == null) {
      LOG.warn("a caller at the port for {} is not trusted: {}", port.callers, Printable.line(why));
    }
    return refused;
  }

  /** Checks the certificate of each connection to one port, before any call. */
  static final class Port {
    private static final int LOGGED_MAX = 256;

    private final TlsCredentials credentials;
    private final Listener.Callers callers;
    private final Cache<String, Boolean> logged =
        Caffeine.newBuilder()
            .maximumSize(LOGGED_MAX)
            .expireAfterWrite(Duration.ofMinutes(1))
            .executor(Runnable::run)
            .build();

    Port(TlsCredentials credentials, Listener.Callers callers) {
      this.credentials = credentials;
      this.callers = callers;
    }

    /** Takes milliseconds, so it is not for an event loop. */
    void check(SSLSession session) {
      List<X509Certificate> chain = shown(session);
      if (!chain.isEmpty()) {
        session.putValue(SESSION_KEY, new CallerCertificate(this, chain));
      }
    }

    /** Logs one failed handshake a minute. Its caller sees only a TLS alert. */
    void logFailed(Exception failure) {
      if (logged.asMap().putIfAbsent("handshake", true) == null) {
        LOG.warn(
            "a TLS handshake at the port for {} failed: {}",
            callers,
            Printable.line(String.valueOf(failure.getMessage())));
      }
    }

    private static List<X509Certificate> shown(SSLSession session) {
      try {
        return Arrays.stream(session.getPeerCertificates())
            .map(X509Certificate.class::cast)
            .toList();
      } catch (SSLPeerUnverifiedException none) {
        return List.of();
      }
    }
  }
}
