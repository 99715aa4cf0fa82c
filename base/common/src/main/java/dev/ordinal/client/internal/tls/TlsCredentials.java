package dev.ordinal.client.internal.tls;

import dev.ordinal.client.tls.TlsSettings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current certificate, key and authorities of a program. The files are reloaded on demand, at
 * most once a second. If the new content is inconsistent, or would fail where the previous content
 * works, the previous content stays in use.
 */
public final class TlsCredentials {
  private static final Logger LOG = LoggerFactory.getLogger(TlsCredentials.class);
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final Duration EXPIRY_NOTICE = Duration.ofDays(14);
  private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

  /** A resumed TLS session presents no certificate, so sessions must expire soon. */
  static final int SESSION_SECONDS_MAX = 300;

  /**
   * What the credentials are for. At the ports of a replica, the handshake accepts every caller's
   * certificate, and the port must call {@link #verifyCaller} after it: a TLS alert could not tell
   * the caller what is wrong.
   */
  public enum Use {
    /** Any client or HTTP port. Without an authority, it trusts the servers that Java trusts. */
    PROGRAM(""),
    /** The port of a replica for clients. */
    CLIENT_PORT(" for clients"),
    /** The connections between replicas, in both directions. */
    PEERS(" for peers");

    private final String suffix;

    Use(String suffix) {
      this.suffix = suffix;
    }
  }

  /** The result of one load of the files. */
  record Loaded(Material.Texts texts, Material material, Trust trust, SSLContext context) {}

  private final TlsSettings settings;
  private final Use use;
  private final SSLContext following;
  private Loaded loaded;
  private long lookedNanos = System.nanoTime();
  private Instant nextWarning = Instant.MIN;
  private String problem = "";

  /**
   * Reads the files, for {@link Use#PROGRAM}.
   *
   * @throws IllegalArgumentException if one is missing, or they do not fit together
   */
  public TlsCredentials(TlsSettings settings) {
    this(settings, Use.PROGRAM);
  }

  /** The same for any {@code use}. */
  public TlsCredentials(TlsSettings settings, Use use) {
    this.settings = settings;
    this.use = use;
    this.loaded = load(Material.Texts.read(settings), use);
    this.following = FollowingContext.of(loaded.context(), () -> present().context());
  }

  /** Makes TLS connections with what the files have when each of them begins. */
  public SSLContext context() {
    return following;
  }

  private Material material() {
    return present().material();
  }

  /** The own certificate, then its intermediate authorities; empty if there is none. */
  public List<X509Certificate> chain() {
    return material().chain();
  }

  /**
   * When the first certificate expires, of the own chain and the authorities in the files. Empty if
   * there is no own certificate.
   */
  public Optional<Instant> expiry() {
    Material material = material();
    return material.chain().isEmpty()
        ? Optional.empty()
        : material.firstToExpire().map(Certificates::end);
  }

  /** Whether the operator named an authority, against which callers can be checked. */
  public boolean hasAuthority() {
    return material().hasAuthority();
  }

  /** The authorities that the files name. Those of the Java runtime are not among them. */
  public List<X509Certificate> authorities() {
    return material().trustsSystem() ? List.of() : material().authorities();
  }

  /** Checks the certificates that a caller has shown, its own first. */
  public void verifyCaller(List<X509Certificate> chain) throws CertificateRefused {
    present().trust().verifyCaller(chain.toArray(new X509Certificate[0]));
  }

  /** Why the files do not work for their use, and how to fix it; empty if they work. */
  public Optional<String> defect() {
    return defect(material());
  }

  private Optional<String> defect(Material material) {
    return switch (use) {
      case PROGRAM -> Optional.empty();
      case CLIENT_PORT -> lack(material, Usage.SERVER, "clients refuse a server without it");
      case PEERS -> {
        String need = "a node needs both serverAuth and clientAuth; --peer-tls-cert names another";
        yield lack(material, Usage.SERVER, need)
            .or(() -> lack(material, Usage.CLIENT, need))
            .or(() -> material.hasAuthority() ? Optional.empty() : Optional.of(noAuthority()));
      }
    };
  }

  private Optional<String> lack(Material material, Usage usage, String why) {
    return material
        .missing(usage)
        .map(what ->
            "the certificate in %s lacks %s: %s".formatted(settings.certificate(), what, why));
  }

  private String noAuthority() {
    return ("no authority is named for peers, and %s has no root certificate: name one with"
            + " --tls-ca FILE (--peer-tls-ca beside --peer-tls-cert); '--tls-ca system' trusts all"
            + " that Java trusts")
        .formatted(settings.certificate());
  }

  /** Logs a warning, at most once an hour, from 14 days before {@link #expiry}. */
  public synchronized void warnOfExpiry() {
    Material material = material();
    Instant now = Instant.now();
    if (now.isBefore(nextWarning)) {
      return;
    }
    nextWarning = now.plus(WARNING_INTERVAL);
    material
        .firstToExpire()
        .filter(first -> Certificates.end(first).isBefore(now.plus(EXPIRY_NOTICE)))
        .ifPresent(first ->
            LOG.warn(
                "the TLS certificate{} ends at {}{}: replace it in its file; no restart is needed",
                use.suffix,
                Certificates.end(first),
                material.chain().indexOf(first) == 0
                    ? ""
                    : ", with the authority " + Certificates.subject(first)));
  }

  synchronized Loaded present() {
    long now = System.nanoTime();
    if (now - lookedNanos >= LOOK_NANOS) {
      lookedNanos = now;
      reload();
    }
    return loaded;
  }

  private void reload() {
    try {
      Material.Texts read = Material.Texts.read(settings);
      if (!read.equals(loaded.texts())) {
        requireNoWorse(Material.of(read));
        loaded = load(read, use);
        nextWarning = Instant.MIN;
        LOG.info("new TLS certificates{} are in use for new connections", use.suffix);
        defect(loaded.material()).ifPresent(defect -> LOG.warn("{}", defect));
      }
      problem = "";
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      if (!message.equals(problem)) {
        problem = message;
        LOG.warn("the previous TLS certificates{} stay in use: {}", use.suffix, message);
      }
    }
  }

  /** Throws {@link IllegalArgumentException} if the present files work and the next would not. */
  private void requireNoWorse(Material next) {
    Material present = loaded.material();
    if (defect(present).isPresent() || !present.chain().stream().allMatch(Certificates::isValid)) {
      return;
    }
    Optional<String> defect = defect(next);
    if (defect.isPresent()) {
      throw new IllegalArgumentException(defect.get());
    }
    for (X509Certificate each : next.chain()) {
      if (Certificates.start(each).isAfter(Instant.now())) {
        throw new IllegalArgumentException(
            "a certificate in %s is not valid before %s"
                .formatted(settings.certificate(), Certificates.start(each)));
      }
    }
    if (use != Use.PROGRAM && present.hasAuthority() && !next.hasAuthority()) {
      throw new IllegalArgumentException(
          "%s has no root certificate any more: add it, or restart with --tls-ca"
              .formatted(settings.certificate()));
    }
  }

  private static Loaded load(Material.Texts texts, Use use) {
    Material material = Material.of(texts);
    try {
      Trust trust = new Trust(material, use);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(material.keyManagers(), new TrustManager[] {trust}, null);
      context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS_MAX);
      return new Loaded(texts, material, trust, context);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException("cannot use the TLS certificates: " + e.getMessage(), e);
    }
  }
}
