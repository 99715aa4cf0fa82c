package dev.ordinal.journal.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The column families of the state; journal/README.md has their rows. */
public enum StateFamily {
  /** The newest version of every existing key. {@link ValueLayout} says where its value is. */
  NEWEST,
  /** By key, the values whose records were dropped. Since format 8. */
  VALUES,
  /** Older versions, by generation. A row is written once, and dropped with its file. */
  SUPERSEDED,
  /** The superseded versions of format 4 and older. */
  HISTORY,
  /** The records of committed transactions, by order ID. Append-only. */
  JOURNAL,
  /** Sessions and the outcomes of their transactions. */
  SESSION,
  /** Leases, their attached keys, and their claims on counters. */
  LEASE,
  /** Format version, owner, head and the list of generations. */
  META,
  /** By pool, the keys of the rows that hold it: the {@link HolderIndex}. Since format 11. */
  HOLDERS,
  /** By deadline, the keys of the rows with a time to live: {@link ExpiryRows}. Since format 13. */
  EXPIRIES;

  /** Whether it is created with its first row, because older programs would report it as damage. */
  boolean isCreatedOnDemand() {
    return this == VALUES || this == HOLDERS || this == EXPIRIES;
  }

  /** Whether its rows are small entries that come and go, and that readers scan in order. */
  boolean isIndex() {
    return this == HOLDERS || this == EXPIRIES;
  }

  /** Its name on disk. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the {@code labels} that this version does not know. */
  static List<String> unknown(List<String> labels) {
    List<String> unknown = new ArrayList<>(labels);
    for (StateFamily family : values()) {
      unknown.remove(family.label());
    }
    return unknown;
  }

  static byte[] encode(String label) {
    return label.getBytes(StandardCharsets.UTF_8);
  }

  static String decode(byte[] label) {
    return new String(label, StandardCharsets.UTF_8);
  }
}
