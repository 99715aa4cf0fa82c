package dev.ordinal.journal.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The column families of the state; docs/internals/storage.md has their rows. */
public enum StateFamily {
  /**
   * Of every existing key its newest version. To judge a put is a point lookup here, of 1.5 µs, and
   * a Bloom filter answers for new keys. With all versions in one family it would be a seek of 10
   * µs.
   */
  NEWEST,
  /** The versions before, by generation: each row is put once and goes with its file. */
  SUPERSEDED,
  /** What format 4 and before had in its place. */
  HISTORY,
  /** The records of committed transactions, by order ID. Appended, read in runs. */
  JOURNAL,
  /** Sessions and the outcomes of their transactions. */
  SESSION,
  /** Leases, the keys that end with them, and what they have claimed of counters. */
  LEASE,
  /** What the state is, whose it is and where it stands. */
  META;

  /** Its name on disk. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Those of {@code labels} that a newer program made. */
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
