package dev.ordinal.journal.record;

import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.StoreSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes between two order IDs: leases and settings can change without taking one. It holds
 * absolute values, so applying it twice does no harm.
 *
 * @param leases the latest terms of each lease that changed
 * @param listsAllLeases whether every lease that is not listed has ended
 * @param settings null if they have not changed
 */
public record Interlude(
    List<SideEffects.Terms> leases, boolean listsAllLeases, @Nullable Settings settings) {
  public static final Interlude NONE = new Interlude(List.of(), false, null);

  public Interlude {
    leases = List.copyOf(leases);
  }

  /** The replicated settings that a restore keeps. */
  public record Settings(FeatureLevel level, long quotaBytes, RetentionPolicy retention) {
    public Settings(StoreSettings settings, Retention retention) {
      this(settings.level(), settings.quotaBytes(), retention.policy());
    }

    /** For a backup program that knows no level above {@code known}. The rows are valid there. */
    public Settings shownAt(FeatureLevel known) {
      return known.isAtLeast(level) ? this : new Settings(known, quotaBytes, retention);
    }
  }

  public boolean isEmpty() {
    return leases.isEmpty() && !listsAllLeases && settings == null;
  }
}
