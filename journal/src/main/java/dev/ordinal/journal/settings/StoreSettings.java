package dev.ordinal.journal.settings;

/**
 * The replicated settings of a store. Only decided commands change them.
 *
 * @param quotaBytes the quota that an operator has set, or {@link #AUTOMATIC_QUOTA}
 * @param lastBackup recorded from feature level 0.3 on
 * @param compactionMark etcd's API refuses reads and watches below this order ID. Native clients
 *     and retention ignore it. It is 0 below feature level 0.3
 */
public record StoreSettings(
    FeatureLevel level, long quotaBytes, LastBackup lastBackup, long compactionMark) {
  /** The quota follows the smallest disk of the members. */
  public static final long AUTOMATIC_QUOTA = 0;

  public static final StoreSettings INITIAL = new StoreSettings(FeatureLevel.V0_1, AUTOMATIC_QUOTA);

  /** The settings of a store that knows of no backup. */
  public StoreSettings(FeatureLevel level, long quotaBytes) {
    this(level, quotaBytes, LastBackup.NONE);
  }

  /** The settings of a store without a compaction mark. */
  public StoreSettings(FeatureLevel level, long quotaBytes, LastBackup lastBackup) {
    this(level, quotaBytes, lastBackup, 0);
  }

  /**
   * The settings after {@code change}, in a store whose last order ID is {@code lastOrder}. Setting
   * a quota implies {@link FeatureLevel#V0_3}.
   */
  public StoreSettings after(SettingsChange change, long lastOrder) {
    return switch (change) {
      case SettingsChange.RaiseLevel(FeatureLevel next) ->
          level.isAtLeast(next)
              ? this
              : new StoreSettings(next, quotaBytes, lastBackup, compactionMark);
      // All nodes support the level, or the leader would not have proposed the quota.
      case SettingsChange.SetQuota(long bytes) ->
          new StoreSettings(level, bytes, lastBackup, compactionMark)
              .after(new SettingsChange.RaiseLevel(FeatureLevel.V0_3), lastOrder);
      case SettingsChange.NoteBackup(LastBackup backup) ->
          level.isAtLeast(FeatureLevel.V0_3) && backup.order() >= lastBackup.order()
              ? new StoreSettings(level, quotaBytes, backup, compactionMark)
              : this;
      case SettingsChange.MarkCompacted(long order) ->
          level.isAtLeast(FeatureLevel.V0_3)
              ? new StoreSettings(
                  level, quotaBytes, lastBackup, Math.clamp(order, compactionMark, lastOrder))
              : this;
    };
  }
}
