package dev.ordinal.client.internal.tls;

import dev.ordinal.client.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The parsed and checked content of the files of {@link TlsSettings} at one moment.
 *
 * @param chain the own certificate, then those between it and its authority; may be empty
 * @param key null if {@code chain} is empty
 * @param authorities those that the files name
 * @param trustsSystem whether the operator named the authorities of the Java runtime instead
 */
record Material(
    List<X509Certificate> chain,
    @Nullable PrivateKey key,
    List<X509Certificate> authorities,
    boolean trustsSystem) {
  private static final char[] NO_PASSWORD = new char[0];

  /** The raw content of the files, compared to detect a change. */
  record Texts(
      @Nullable Pem certificate, @Nullable Pem key, @Nullable Pem authorities, boolean system) {
    static Texts read(TlsSettings settings) {
      Pem certificate = settings.certificate() == null ? null : Pem.read(settings.certificate());
      Path authorities = settings.authorities();
      boolean system = TlsSettings.SYSTEM.equals(authorities);
      return new Texts(
          certificate,
          settings.key() == null ? certificate : Pem.read(settings.key()),
          authorities == null || system ? null : Pem.read(authorities),
          system);
    }
  }

  /** Throws {@link IllegalArgumentException} if they do not fit together. */
  static Material of(Texts texts) {
    Pem certificate = texts.certificate();
    Pem key = texts.key();
    Material trusting = withoutIdentity(texts);
    if (certificate == null || key == null) {
      return trusting;
    }
    List<X509Certificate> beside = certificate.certificates();
    PrivateKey secret = key.privateKey();
    return new Material(
        chain(certificate.certificateOf(secret, key.file()), beside),
        secret,
        trusting.authorities(),
        texts.system());
  }

  /** Reads only whom the program trusts. */
  static Material withoutIdentity(Texts texts) {
    Pem certificate = texts.certificate();
    Pem authorities = texts.authorities();
    List<X509Certificate> trusted = List.of();
    if (authorities != null) {
      trusted = authorities.certificates();
    } else if (certificate != null && !texts.system()) {
      trusted = certificate.certificates().stream().filter(Certificates::isRoot).toList();
    }
    return new Material(List.of(), null, trusted, texts.system());
  }

  private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> beside) {
    List<X509Certificate> chain = new ArrayList<>(List.of(own));
    Optional<X509Certificate> next = Optional.of(own);
    while (next.isPresent()) {
      X509Certificate last = next.get();
      next =
          beside.stream()
              .filter(each -> !Certificates.isRoot(each) && Certificates.isSignedBy(last, each))
              .filter(each -> chain.stream().noneMatch(taken -> isSameHolder(taken, each)))
              .max(Certificates.BY_REMAINING_VALIDITY);
      next.ifPresent(chain::add);
    }
    return List.copyOf(chain);
  }

  private static boolean isSameHolder(X509Certificate one, X509Certificate other) {
    return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
        && one.getPublicKey().equals(other.getPublicKey());
  }

  boolean hasAuthority() {
    return trustsSystem || !authorities.isEmpty();
  }

  /** Whether a trusted certificate may have a key that {@code ./ordinal cert} would not make. */
  boolean trustsForeignKeys() {
    return trustsSystem || !authorities.stream().allMatch(OwnAuthority::is);
  }

  /** The first to expire in the chain and the authorities, except authorities that are renewed. */
  Optional<X509Certificate> firstToExpire() {
    return Stream.concat(chain.stream(), authorities.stream().filter(each -> !isRenewed(each)))
        .min(Comparator.comparing(Certificates::end));
  }

  private boolean isRenewed(X509Certificate authority) {
    return authorities.stream()
        .anyMatch(other ->
            isSameHolder(authority, other)
                && Certificates.end(other).isAfter(Certificates.end(authority)));
  }

  /** What the own certificate lacks for {@code usage}. */
  Optional<String> missing(Usage usage) {
    return chain.stream().findFirst().flatMap(usage::missingIn);
  }

  KeyManager @Nullable [] keyManagers() throws GeneralSecurityException, IOException {
    if (key == null) {
      return null;
    }
    KeyStore store = emptyStore();
    // The store never leaves the memory, and has no password. More iterations would only cost time.
    PBEParameterSpec oneIteration = new PBEParameterSpec(new byte[8], 1);
    store.setEntry(
        "own",
        new KeyStore.PrivateKeyEntry(key, chain.toArray(new X509Certificate[0])),
        new KeyStore.PasswordProtection(NO_PASSWORD, "PBEWithHmacSHA256AndAES_128", oneIteration));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
