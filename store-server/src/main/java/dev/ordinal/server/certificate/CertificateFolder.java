package dev.ordinal.server.certificate;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A folder with an authority and the certificates that it signed. The file of a certificate also
 * has its key and the certificate of the authority, so that it is replaced in one step.
 */
public final class CertificateFolder {
  /** The public CA certificate. */
  public static final String AUTHORITY = "ca.pem";

  /** The secret CA key. */
  public static final String AUTHORITY_KEY = "ca.key";

  private static final String SUFFIX = ".pem";
  private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);

  private final Path dir;
  private final CertificateAuthority authority;

  /** All of {@link #AUTHORITY}: an intermediate comes with its root, a new root with the old. */
  private final List<X509Certificate> authorities;

  private CertificateFolder(
      Path dir, CertificateAuthority authority, List<X509Certificate> authorities) {
    this.authorities = authorities;
    this.dir = dir;
    this.authority = authority;
  }

  /**
   * The folder {@code dir}, with a new authority if it has none.
   *
   * @throws IllegalArgumentException if it has half of one, or one that cannot sign
   */
  public static CertificateFolder open(Path dir) {
    Path certificate = dir.resolve(AUTHORITY);
    Path key = dir.resolve(AUTHORITY_KEY);
    if (Files.exists(certificate) || Files.exists(key)) {
      return existing(dir);
    }
    try {
      Authority created = newAuthority();
      Files.createDirectories(dir);
      Folders.replaceSecret(key, created.key());
      Folders.replace(certificate, created.certificate());
      return existing(dir);
    } catch (IOException e) {
      throw failure(dir, e);
    }
  }

  /** As {@link #open}, but it never makes an authority. */
  public static CertificateFolder existing(Path dir) {
    return signedBy(dir, Pem.read(dir.resolve(AUTHORITY)), Pem.read(dir.resolve(AUTHORITY_KEY)));
  }

  /** The texts of the two files of an authority. */
  public record Authority(String certificate, String key) {}

  /** Makes an authority, and saves nothing. */
  public static Authority newAuthority() {
    try {
      CertificateAuthority created = CertificateAuthority.create(AUTHORITY_VALIDITY);
      return new Authority(pem(created.certificate()), pem(created.key()));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("could not make an authority", e);
    }
  }

  /** The folder {@code dir}, with that authority among {@code certificates} which has this key. */
  public static CertificateFolder signedBy(Path dir, Pem certificates, Pem key) {
    X509Certificate own = certificates.certificateOf(key);
    // Certificates of version 1 have no extensions.
    if (own.getVersion() > 1 && own.getBasicConstraints() < 0) {
      throw new IllegalArgumentException(
          "the certificate in %s is no authority: it lacks the basic constraint CA:TRUE"
              .formatted(certificates.file()));
    }
    return new CertificateFolder(
        dir, new CertificateAuthority(own, key.privateKey()), certificates.certificates());
  }

  /** The path of the file for {@code holder}, which need not exist. */
  public static Path file(Path dir, CertificateSubject holder) {
    return dir.resolve(holder.name().replace(':', '-') + SUFFIX);
  }

  /** Makes the certificate of {@code holder}, in place of one that is there. */
  public X509Certificate issue(CertificateSubject holder, Duration validity) {
    return issue(holder, validity, file(dir, holder));
  }

  /** The same, into {@code file}. */
  public X509Certificate issue(CertificateSubject holder, Duration validity, Path file) {
    try {
      CertificateAuthority.Issued issued = authority.issue(holder, validity);
      StringBuilder text = new StringBuilder(pem(issued.key()) + pem(issued.certificate()));
      for (X509Certificate each : authorities) {
        text.append(pem(each));
      }
      Folders.replaceSecret(file, text.toString());
      return issued.certificate();
    } catch (IOException | GeneralSecurityException e) {
      throw failure(file, e);
    }
  }

  private static RuntimeException failure(Path file, Exception cause) {
    return cause instanceof IOException disk
        ? new UncheckedIOException("cannot write %s: %s".formatted(file, disk.getMessage()), disk)
        : new IllegalStateException("could not sign a certificate", cause);
  }

  private static String pem(Object part) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter out = new JcaPEMWriter(text)) {
      out.writeObject(
          part instanceof PrivateKey key ? new PemObject("PRIVATE KEY", key.getEncoded()) : part);
    }
    return text.toString();
  }
}
