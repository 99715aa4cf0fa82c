package dev.ordinal.server.certificate;

import dev.ordinal.client.internal.tls.OwnAuthority;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A certificate authority (RFC 5280). New keys are elliptic-curve keys, which every TLS 1.3 program
 * accepts. The key of an existing CA may also be RSA or EdDSA.
 *
 * @param certificate the public CA certificate
 * @param key the secret signing key
 */
record CertificateAuthority(X509Certificate certificate, PrivateKey key) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int SERIAL_BITS = 128;

  /** Certificates are backdated by this much, to allow for clock skew. */
  private static final Duration CLOCK_ERROR_MAX = Duration.ofHours(1);

  /** Added to every node certificate, for programs on the node's own machine. */
  private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");

  /** A certificate and its key. */
  record Issued(X509Certificate certificate, PrivateKey key) {}

  /** Creates a CA with a unique name. */
  static CertificateAuthority create(Duration validity)
      throws IOException, GeneralSecurityException {
    KeyPair pair = keyPair();
    X500Name name = name(OwnAuthority.NAME_PREFIX + Long.toHexString(RANDOM.nextLong()));
    var own = builder(name, name, pair.getPublic(), validity);
    var id = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic());
    own.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    own.addExtension(
        Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    own.addExtension(Extension.subjectKeyIdentifier, false, id);
    return new CertificateAuthority(sign(own, pair.getPrivate()), pair.getPrivate());
  }

  /** A new key for {@code holder}, and its certificate. */
  Issued issue(CertificateSubject holder, Duration validity)
      throws IOException, GeneralSecurityException {
    KeyPair pair = keyPair();
    X500Name issuer = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    var issued = builder(issuer, name(holder.name()), pair.getPublic(), validity);
    var signer = keyIdentifier();
    issued.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    issued.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    issued.addExtension(Extension.extendedKeyUsage, false, usage(holder));
    issued.addExtension(Extension.authorityKeyIdentifier, false, signer);
    if (holder instanceof CertificateSubject.Node(List<String> hosts)) {
      issued.addExtension(Extension.subjectAlternativeName, false, names(hosts));
    }
    return new Issued(sign(issued, key), pair.getPrivate());
  }

  /** Without the serial number, so that it still fits after the authority is renewed. */
  private AuthorityKeyIdentifier keyIdentifier() throws GeneralSecurityException {
    var full = new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate);
    return new AuthorityKeyIdentifier(full.getKeyIdentifierOctets());
  }

  private static String algorithm(PrivateKey key) {
    return switch (key) {
      case EdECKey edwards -> edwards.getParams().getName();
      case RSAKey _ -> key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withRSAandMGF1";
      default -> "SHA256withECDSA";
    };
  }

  private static ExtendedKeyUsage usage(CertificateSubject holder) {
    return switch (holder) {
      case CertificateSubject.Node _ ->
          new ExtendedKeyUsage(
              new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
      case CertificateSubject.Client _ -> new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth);
    };
  }

  private static GeneralNames names(List<String> hosts) {
    Set<String> all = new LinkedHashSet<>(hosts);
    all.addAll(LOOPBACK);
    return new GeneralNames(
        all.stream()
            .map(host ->
                new GeneralName(
                    IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
            .toArray(GeneralName[]::new));
  }

  private static X500Name name(String common) {
    // Identities may exceed the 64 characters that Bouncy Castle accepts in a plain string.
    return new X500NameBuilder(BCStyle.INSTANCE)
        .addRDN(BCStyle.CN, new DERUTF8String(common))
        .build();
  }

  private static KeyPair keyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
    return generator.generateKeyPair();
  }

  private static JcaX509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, PublicKey key, Duration validity) {
    Instant now = Instant.now();
    return new JcaX509v3CertificateBuilder(
        issuer,
        new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS),
        Date.from(now.minus(CLOCK_ERROR_MAX)),
        Date.from(now.plus(validity)),
        subject,
        key);
  }

  private static X509Certificate sign(JcaX509v3CertificateBuilder certificate, PrivateKey key)
      throws GeneralSecurityException {
    try {
      var builder = new JcaContentSignerBuilder(algorithm(key));
      if (key.getAlgorithm().equals("RSASSA-PSS")) {
        // The JDK knows this signature by another name than Bouncy Castle asks for.
        builder.setProvider(new BouncyCastleProvider());
      }
      var signer = builder.build(key);
      return new JcaX509CertificateConverter().getCertificate(certificate.build(signer));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }
}
