package dev.ordinal.client.internal.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Why the certificate of the other side is refused. The message begins with "its certificate". */
public final class CertificateRefused extends CertificateException {
  private static final long serialVersionUID = 1L;

  private enum Flaw {
    EXPIRED,
    UNTRUSTED,
    OTHER_HOSTS,
    OTHER
  }

  private final Flaw flaw;

  private CertificateRefused(String why, Flaw flaw) {
    super("its certificate " + why);
    this.flaw = flaw;
  }

  /** {@code why} follows the words "its certificate". */
  public CertificateRefused(String why) {
    this(why, Flaw.OTHER);
  }

  /** Whether renewing the certificate would fix it. */
  public boolean hasExpired() {
    return flaw == Flaw.EXPIRED;
  }

  /** Whether no trusted authority has signed it. */
  public boolean isUntrusted() {
    return flaw == Flaw.UNTRUSTED;
  }

  /** Whether it lacks the name or the address that was dialled. */
  public boolean isForOtherHosts() {
    return flaw == Flaw.OTHER_HOSTS;
  }

  /** Names the cause for which the JDK refused {@code chain} with {@code failure}. */
  static CertificateRefused of(
      List<X509Certificate> chain, Usage usage, CertificateException failure) {
    X509Certificate own = chain.get(0);
    String subject = Certificates.subject(own);
    if (isAboutHosts(failure)) {
      return new CertificateRefused(
          "is for other hosts (%s): './ordinal cert' takes all their names"
              .formatted(failure.getMessage()),
          Flaw.OTHER_HOSTS);
    }
    for (X509Certificate each : chain) {
      if (!Certificates.isValid(each)) {
        return outOfDate(each, each.equals(own) ? "" : "depends on an authority that ");
      }
    }
    if (isAboutAuthority(failure)) {
      return untrusted(subject, Certificates.issuer(chain.get(chain.size() - 1)), usage);
    }
    Optional<String> missing = usage.missingIn(own);
    return new CertificateRefused(
        missing.isPresent()
            ? "lacks %s (%s): issue one that has it".formatted(missing.get(), subject)
            : "is not valid (%s): %s".formatted(subject, failure.getMessage()));
  }

  private static CertificateRefused outOfDate(X509Certificate certificate, String whose) {
    String subject = Certificates.subject(certificate);
    Instant end = Certificates.end(certificate);
    return end.isBefore(Instant.now())
        ? new CertificateRefused(
            "%shas expired (%s, at %s): renew it".formatted(whose, subject, end), Flaw.EXPIRED)
        : new CertificateRefused(
            "%sis not valid yet (%s, from %s): check the clocks"
                .formatted(whose, subject, Certificates.start(certificate)));
  }

  private static CertificateRefused untrusted(String subject, String issuer, Usage usage) {
    String text =
        switch (usage) {
          case SERVER ->
              "is signed by nobody who is trusted here (%s, issued under %s): --tls-ca names the"
                  + " authority";
          case CLIENT ->
              "is signed by an authority that the server does not trust (%s, issued under %s): use"
                  + " one of the server's --tls-ca, and include intermediate certificates";
        };
    return new CertificateRefused(text.formatted(subject, issuer), Flaw.UNTRUSTED);
  }

  /** The JDK checks host names last, and has no exception type for them. */
  private static boolean isAboutHosts(CertificateException failure) {
    return failure.getClass() == CertificateException.class
        && String.valueOf(failure.getMessage()).contains("name");
  }

  /** A wrong signature comes from another authority with the same name. */
  private static boolean isAboutAuthority(@Nullable Throwable failure) {
    if (failure instanceof CertPathValidatorException invalid) {
      return invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
          || invalid.getReason() == CertPathValidatorException.BasicReason.INVALID_SIGNATURE;
    }
    return failure != null
        && (failure instanceof CertPathBuilderException || isAboutAuthority(failure.getCause()));
  }
}
