package dev.ordinal.server.testing;

import dev.ordinal.client.tls.TlsSettings;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.jspecify.annotations.Nullable;

/** A certificate with its key, as other programs than {@code ./ordinal cert} make them. */
public record ForeignCertificate(X509Certificate certificate, KeyPair keys) {
  private static final AtomicLong SERIALS = new AtomicLong();

  /** By default: for loopback, with every usage and a P-256 key, valid for a month. */
  public static Draft of(String subject) {
    return new Draft(subject);
  }

  /** A root. */
  public static ForeignCertificate authority(String subject) {
    return of(subject).authority().signedBy(null);
  }

  public String pem() {
    return pem(certificate);
  }

  /** In PKCS #8. */
  public String keyPem() {
    return pem(new PemObject("PRIVATE KEY", keys.getPrivate().getEncoded()));
  }

  public static String pem(Object part) {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter out = new JcaPEMWriter(text)) {
      out.writeObject(part);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** Writes key, certificate and the certificates of {@code others} into one file. */
  public TlsSettings write(Path file, ForeignCertificate... others) {
    StringBuilder text = new StringBuilder(keyPem() + pem());
    List.of(others).forEach(other -> text.append(other.pem()));
    try {
      return TlsSettings.of(Files.writeString(file, text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What is to be signed. */
  public static final class Draft {
    private final X500Principal subject;
    private final List<GeneralName> names =
        new ArrayList<>(List.of(new GeneralName(GeneralName.iPAddress, "127.0.0.1")));
    private String algorithm = "P-256";
    private @Nullable KeyPurposeId usage;
    private boolean authority;
    private Duration from = Duration.ofDays(-2);
    private Duration until = Duration.ofDays(30);

    private Draft(String subject) {
      this.subject = new X500Principal(subject);
    }

    public Draft authority() {
      authority = true;
      return this;
    }

    public Draft key(String name) {
      algorithm = name;
      return this;
    }

    public Draft only(KeyPurposeId purpose) {
      usage = purpose;
      return this;
    }

    public Draft uri(String uri) {
      names.add(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
      return this;
    }

    public Draft startsIn(Duration time) {
      from = time;
      return this;
    }

    public Draft endsIn(Duration time) {
      until = time;
      return this;
    }

    /** {@code issuer}: null for a root. */
    public ForeignCertificate signedBy(@Nullable ForeignCertificate issuer) {
      try {
        KeyPair keys = generateKeys();
        var signing = (issuer == null ? keys : issuer.keys()).getPrivate();
        String signature =
            switch (signing.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "RSA" -> "SHA256withRSA";
              default -> "Ed25519";
            };
        var by = issuer == null ? subject : issuer.certificate().getSubjectX500Principal();
        var signed = builder(by, keys).build(new JcaContentSignerBuilder(signature).build(signing));
        return new ForeignCertificate(
            new JcaX509CertificateConverter().getCertificate(signed), keys);
      } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
        throw new IllegalStateException(e);
      }
    }

    /** The JDK's default sizes, P-384 for "EC" and 3,072 bits for RSA, cost several times more. */
    private KeyPair generateKeys() throws GeneralSecurityException {
      boolean smallCurve = algorithm.equals("P-256");
      KeyPairGenerator generator = KeyPairGenerator.getInstance(smallCurve ? "EC" : algorithm);
      if (smallCurve) {
        generator.initialize(256);
      } else if (algorithm.startsWith("RSA")) {
        generator.initialize(2048);
      }
      return generator.generateKeyPair();
    }

    private JcaX509v3CertificateBuilder builder(X500Principal issuer, KeyPair keys)
        throws IOException {
      var builder =
          new JcaX509v3CertificateBuilder(
              issuer,
              BigInteger.valueOf(SERIALS.incrementAndGet()),
              Date.from(Instant.now().plus(from)),
              Date.from(Instant.now().plus(until)),
              subject,
              keys.getPublic());
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
      builder.addExtension(
          Extension.subjectAlternativeName,
          subject.getName().isEmpty(),
          new GeneralNames(names.toArray(GeneralName[]::new)));
      if (usage != null) {
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usage));
      }
      return builder;
    }
  }
}
