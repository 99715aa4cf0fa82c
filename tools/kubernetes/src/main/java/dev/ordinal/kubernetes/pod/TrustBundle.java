package dev.ordinal.kubernetes.pod;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which authorities the registration trusts. During an upgrade or a renewal, the pods have
 * different ones, so a pod adds its own, and removes the others only after a while.
 */
final class TrustBundle {
  /** A pod that still needs a removed authority adds it again. */
  static final Duration OVERLAP = Duration.ofHours(1);

  static final int OTHERS_MAX = 4;

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  private String last = "";
  private Instant changed = Instant.MIN;

  /** Returns what should replace {@code published}. All texts are in PEM. */
  String next(String published, String own, Instant now) {
    if (!published.equals(last)) {
      last = published;
      changed = now;
    }
    if (!trusts(published, own)) {
      List<String> needed = certificates(own);
      Stream<String> others =
          certificates(published).stream().filter(each -> !needed.contains(each));
      return String.join("\n", Stream.concat(needed.stream(), others.limit(OTHERS_MAX)).toList());
    }
    return now.isBefore(changed.plus(OVERLAP)) ? published : String.join("\n", certificates(own));
  }

  static boolean trusts(String published, String own) {
    return certificates(published).containsAll(certificates(own));
  }

  private static List<String> certificates(String pem) {
    return CERTIFICATE.matcher(pem).results().map(MatchResult::group).toList();
  }
}
