package dev.ordinal.journal.settings;

/** What a decided command does to {@link StoreSettings}. */
public sealed interface SettingsChange {
  /** Raises the feature level. A level that is already in force changes nothing. */
  record RaiseLevel(FeatureLevel level) implements SettingsChange {}

  /** Sets the quota, or returns to {@link StoreSettings#AUTOMATIC_QUOTA}. */
  record SetQuota(long bytes) implements SettingsChange {
    /** Below this, the files that RocksDB has yet to compact could fill the quota by themselves. */
    public static final long BYTES_MIN = 16L << 20;

    public SetQuota {
      if (bytes != StoreSettings.AUTOMATIC_QUOTA && bytes < BYTES_MIN) {
        throw new IllegalArgumentException(
            "a quota is 0 (automatic) or from 16 MiB to 2^63 - 1 bytes, was %s bytes"
                .formatted(Long.toUnsignedString(bytes)));
      }
    }
  }

  /** Raises {@link StoreSettings#compactionMark} to {@code order}, at most to the last order ID. */
  record MarkCompacted(long order) implements SettingsChange {
    public MarkCompacted {
      if (order < 0) {
        throw new IllegalArgumentException(
            "a compaction mark must be from 0 to 2^63 - 1, was " + Long.toUnsignedString(order));
      }
    }
  }

  /** Records a backup, unless a recorded one reaches a higher order ID. */
  record NoteBackup(LastBackup backup) implements SettingsChange {}
}
