package dev.ordinal.server.auth;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Revocations;
import dev.ordinal.server.access.Rule;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The access rules as of one order ID.
 *
 * @param rows each rule with the value of its row, in key order
 * @param keys the token keys among the rules
 * @param isEmpty whether the range of rules has no row; the state machine also counts unparsable
 *     rows
 */
public record AccessPolicy(
    IdentityRights rights,
    Map<Rule, String> rows,
    Map<Rule.Signer, TrustedKey> keys,
    Revocations revoked,
    boolean isEmpty) {
  private static final PageLimit PAGE = new PageLimit(4_096, 1 << 20);

  public AccessPolicy {
    rows = Collections.unmodifiableMap(rows);
    keys = Map.copyOf(keys);
  }

  /** Reads the rules at the last order ID. */
  public static AccessPolicy of(Journal journal) {
    long order = journal.reader().lastOrder();
    Map<Rule, String> rows = new LinkedHashMap<>();
    boolean isEmpty = true;
    @Nullable Key from = Reserved.RULES.start();
    while (from != null) {
      ScanPage page = journal.reader().scan(new KeyRange(from, Reserved.RULES.end()), order, PAGE);
      isEmpty &= page.rows().isEmpty();
      for (Row row : page.rows()) {
        Rule rule = Rule.of(row.key());
        if (rule != null && row.version().state() instanceof KeyState.Stored(var value, _)) {
          rows.put(rule, new String(value.bytes(), StandardCharsets.UTF_8));
        }
      }
      from = page.resumeAt();
    }
    return new AccessPolicy(
        new IdentityRights(rows.keySet()), rows, keysIn(rows), revokedAt(journal, order), isEmpty);
  }

  private static Revocations revokedAt(Journal journal, long order) {
    Version row = journal.reader().get(Revocations.ROW, order);
    return row != null && row.state() instanceof KeyState.Stored(var value, _)
        ? Revocations.parse(new String(value.bytes(), StandardCharsets.UTF_8))
        : Revocations.NONE;
  }

  private static Map<Rule.Signer, TrustedKey> keysIn(Map<Rule, String> rows) {
    Map<Rule.Signer, TrustedKey> keys = new LinkedHashMap<>();
    rows.forEach((rule, row) -> {
      if (rule instanceof Rule.Signer signer) {
        keys.put(signer, TrustedKey.ofRow(signer, row));
      }
    });
    return keys;
  }
}
