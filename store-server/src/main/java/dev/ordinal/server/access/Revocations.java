package dev.ordinal.server.access;

import com.google.common.hash.Hashing;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules that were removed lately. They tell a repeated revocation from a mistyped one. They are
 * one row, so they outlast the retained past, and are part of a backup.
 *
 * @param fingerprints of the rules' keys, the oldest first
 */
public record Revocations(List<String> fingerprints) {
  public static final Revocations NONE = new Revocations(List.of());
  public static final Key ROW = Key.of(Reserved.REVOKED);

  /** Bounds the row to 52 KiB. */
  static final int RULES_MAX = 4_096;

  private static final int FINGERPRINT_DIGITS = 12;

  public Revocations {
    fingerprints = List.copyOf(fingerprints);
  }

  /** Reads the value of {@link #ROW}. */
  public static Revocations parse(String row) {
    return new Revocations(List.of(row.split(" ", -1)));
  }

  /** The rules to remove that neither exist nor were removed lately. */
  public List<Rule> unknownIn(RuleChange change) {
    Set<String> known = new LinkedHashSet<>(fingerprints);
    return change.notFound().stream()
        .filter(rule -> hasName(rule) && !known.contains(fingerprint(rule)))
        .toList();
  }

  /** With the rules that {@code change} removes. */
  public Revocations after(RuleChange change) {
    List<String> removed =
        change.removed().stream()
            .filter(Revocations::hasName)
            .flatMap(Revocations::names)
            .map(Revocations::fingerprint)
            .toList();
    Set<String> all = new LinkedHashSet<>(fingerprints);
    removed.forEach(all::remove);
    all.addAll(removed);
    return new Revocations(all.stream().skip(Math.max(0, all.size() - RULES_MAX)).toList());
  }

  public Operation write() {
    return new Operation.Put(ROW, Value.of(String.join(" ", fingerprints)), true);
  }

  private static boolean hasName(Rule rule) {
    return !(rule instanceof Rule.Enforced);
  }

  /** A request can also name a key as "all keys of its issuer". */
  private static Stream<Rule> names(Rule rule) {
    return rule instanceof Rule.Signer key && key.hasIssuer()
        ? Stream.of(rule, new Rule.Signer("", key.issuer()))
        : Stream.of(rule);
  }

  private static String fingerprint(Rule rule) {
    return Hashing.sha256()
        .hashBytes(rule.key().bytes())
        .toString()
        .substring(0, FINGERPRINT_DIGITS);
  }
}
