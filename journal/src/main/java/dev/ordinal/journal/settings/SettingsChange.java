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

  /** Records a backup, unless a recorded one reaches a higher order ID. */
  record NoteBackup(LastBackup backup) implements SettingsChange {}
}
