package dev.ordinal.journal.transaction;

/** The store's own keys, see docs/operate/access.md. No transaction of a client writes them. */
public final class Reserved {
  /** All of them. */
  public static final String PREFIX = "ordinal.access/";

  /** Who may do what. */
  public static final String RULE_PREFIX = PREFIX + "rule/";

  /** The row that tells which rules were removed lately. */
  public static final String REVOKED = PREFIX + "revoked";

  public static final KeyRange ALL = KeyRange.under(Key.of(PREFIX));
  public static final KeyRange RULES = KeyRange.under(Key.of(RULE_PREFIX));

  private Reserved() {}
}
