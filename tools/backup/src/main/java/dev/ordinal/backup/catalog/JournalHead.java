package dev.ordinal.backup.catalog;

/**
 * How far the journal reaches. It is written after each segment, to detect a truncated journal.
 *
 * @param segment the number of the last segment; 0 if there is none
 * @param order the last order ID
 * @param timeMillis the journal has every commit that was acknowledged before this time
 */
public record JournalHead(long segment, long order, long timeMillis) {
  public static final String NAME = "head";

  /** Stands for the head of a backup without a journal. */
  public static final JournalHead NONE = new JournalHead(0, 0, 0);
}
