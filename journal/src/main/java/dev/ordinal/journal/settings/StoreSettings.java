package dev.ordinal.journal.settings;

/**
 * The replicated settings of a store. Only decided commands change them.
 *
 * @param quotaBytes the quota that an operator has set, or {@link #AUTOMATIC_QUOTA}
 * @param lastBackup recorded from feature level 0.3 on
 */
public record StoreSettings(FeatureLevel level, long quotaBytes, LastBackup lastBackup) {
  /** The quota follows the smallest disk of the members. */
  public static final long AUTOMATIC_QUOTA = 0;

  public static final StoreSettings INITIAL = new StoreSettings(FeatureLevel.V0_1, AUTOMATIC_QUOTA);

  /** The settings of a store that knows of no backup. */
  public StoreSettings(FeatureLevel level, long quotaBytes) {
    this(level, quotaBytes, LastBackup.NONE);
  }

  /** The settings after {@code change}. Setting a quota implies {@link FeatureLevel#V0_3}. */
  public StoreSettings after(SettingsChange change) {
    return switch (change) {
      case SettingsChange.RaiseLevel(FeatureLevel next) ->
          level.isAtLeast(next) ? this : new StoreSettings(next, quotaBytes, lastBackup);
      // All nodes support the level, or the leader would not have proposed the quota.
      case SettingsChange.SetQuota(long bytes) ->
          new StoreSettings(level, bytes, lastBackup)
              .after(new SettingsChange.RaiseLevel(FeatureLevel.V0_3));
      case SettingsChange.NoteBackup(LastBackup backup) ->
          level.isAtLeast(FeatureLevel.V0_3) && backup.order() >= lastBackup.order()
              ? new StoreSettings(level, quotaBytes, backup)
              : this;
    };
  }
}
