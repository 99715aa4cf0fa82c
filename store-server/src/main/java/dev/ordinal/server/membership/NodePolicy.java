package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Configuration;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes a replica exchanges data with.
 *
 * @param enforced whether rules of access are on; without them, every node is let in
 * @param encrypted whether this replica has TLS, and so sees certificate names
 * @param trusted certificate names that the operator of this replica lets in under any number
 */
public record NodePolicy(boolean enforced, boolean encrypted, Roster roster, Set<String> trusted) {
  public static final NodePolicy OPEN = new NodePolicy(false, false, Roster.EMPTY, new TreeSet<>());

  public NodePolicy {
    trusted = Collections.unmodifiableSet(new TreeSet<>(trusted));
  }

  /**
   * Why {@code claim} needs an administrator's approval, as the rest of a sentence after "node N";
   * null if it is admitted.
   */
  public @Nullable String objection(Claim claim, Configuration now) {
    int node = claim.node();
    if (!enforced || trusted.contains(claim.name()) || isAdmitted(claim)) {
      return null;
    }
    if (now.member(node) == null) {
      return "is no member: 'member add %d' or 'member replace OLD %d' admits it"
          .formatted(node, node);
    }
    String bound = roster.nameOf(node, now);
    if (!encrypted || (bound.isEmpty() ? now.names(node, claim.disk()) : isNamed(claim, bound))) {
      return null;
    }
    String cure = "'member replace %d %d' admits it".formatted(node, node);
    if (bound.isEmpty()) {
      return "has a new disk, and no certificate name is recorded for its number: " + cure;
    }
    String shown =
        claim.name().isEmpty() ? "no certificate" : "the certificate name '" + claim.name() + "'";
    return "shows %s, and its number is bound to '%s': %s".formatted(shown, bound, cure);
  }

  /** Whether {@code claim} came in plaintext, although this replica has rules and TLS. */
  public boolean isUnproven(Claim claim) {
    return enforced && encrypted && claim.name().isEmpty();
  }

  private boolean isAdmitted(Claim claim) {
    Claim guest = roster.guests().get(claim.node());
    return guest != null && guest.disk().equals(claim.disk()) && isNamed(claim, guest.name());
  }

  private boolean isNamed(Claim claim, String name) {
    return !encrypted || claim.name().equals(name);
  }
}
