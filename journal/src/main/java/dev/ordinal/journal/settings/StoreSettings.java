package dev.ordinal.journal.settings;

/**
 * The replicated settings of a store. Only decided commands change them.
 *
 * @param quotaBytes the quota that an operator has set, or {@link #AUTOMATIC_QUOTA}
 * @param compactionMark etcd's API refuses reads and watches below this order ID. Native clients
 *     and retention ignore it
 */
public record StoreSettings(
    FeatureLevel level, long quotaBytes, LastBackup lastBackup, long compactionMark) {
  /** The quota follows the smallest disk of the members. */
  public static final long AUTOMATIC_QUOTA = 0;

  /** Before the first slot. The leader raises the level with the first command. */
  public static final StoreSettings INITIAL = new StoreSettings(FeatureLevel.V0_1, AUTOMATIC_QUOTA);

  /** For a simulated store, which has neither an older log nor older peers. */
  public static final StoreSettings NEWEST =
      new StoreSettings(FeatureLevel.NEWEST, AUTOMATIC_QUOTA);

  /** The settings of a store that knows of no backup. */
  public StoreSettings(FeatureLevel level, long quotaBytes) {
    this(level, quotaBytes, LastBackup.NONE);
  }

  /** The settings of a store without a compaction mark. */
  public StoreSettings(FeatureLevel level, long quotaBytes, LastBackup lastBackup) {
    this(level, quotaBytes, lastBackup, 0);
  }

  public ReplayRules rules() {
    return new ReplayRules(level);
  }

  /**
   * The settings after {@code change}, in a store whose last order ID is {@code lastOrder}. Setting
   * a quota implies {@link FeatureLevel#V0_3}.
   */
  public StoreSettings after(SettingsChange change, long lastOrder) {
    return switch (change) {
      case SettingsChange.RaiseLevel(FeatureLevel next) ->
          new StoreSettings(level.max(next), quotaBytes, lastBackup, compactionMark);
      case SettingsChange.SetQuota(long bytes) ->
          new StoreSettings(level.max(FeatureLevel.V0_3), bytes, lastBackup, compactionMark);
      case SettingsChange.NoteBackup(LastBackup backup) ->
          !rules().ignoresMarks() && backup.order() >= lastBackup.order()
              ? new StoreSettings(level, quotaBytes, backup, compactionMark)
              : this;
      case SettingsChange.MarkCompacted(long order) ->
          rules().ignoresMarks()
              ? this
              : new StoreSettings(
                  level, quotaBytes, lastBackup, Math.clamp(order, compactionMark, lastOrder));
    };
  }
}
