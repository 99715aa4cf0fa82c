package dev.ordinal.journal.codec;

import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.LastBackup;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.proto.store.v1.Command;

/** Changes of settings as the log holds them. */
final class SettingsCodec {
  private SettingsCodec() {}

  static void encode(SettingsChange change, Command.Builder message) {
    switch (change) {
      case SettingsChange.RaiseLevel(FeatureLevel level) ->
          message.getSettingsBuilder().setFeatureLevel(level.number());
      case SettingsChange.SetQuota(long bytes) -> message.getSettingsBuilder().setQuotaBytes(bytes);
      case SettingsChange.MarkCompacted(long order) ->
          message.getSettingsBuilder().setCompactionMark(order);
      case SettingsChange.NoteBackup(LastBackup(long order, long millis)) ->
          message
              .getSettingsBuilder()
              .getBackupBuilder()
              .setOrder(order)
              .setCompleteAtMillis(millis);
    }
  }

  /** Throws {@link IllegalArgumentException} if {@code message} is no change. */
  static SettingsChange decode(dev.ordinal.proto.store.v1.SettingsChange message) {
    return switch (message.getKindCase()) {
      case FEATURE_LEVEL ->
          new SettingsChange.RaiseLevel(FeatureLevel.of(message.getFeatureLevel()));
      case QUOTA_BYTES -> new SettingsChange.SetQuota(message.getQuotaBytes());
      case COMPACTION_MARK -> new SettingsChange.MarkCompacted(message.getCompactionMark());
      case BACKUP ->
          new SettingsChange.NoteBackup(
              new LastBackup(
                  message.getBackup().getOrder(), message.getBackup().getCompleteAtMillis()));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("a change of settings needs a kind known here");
    };
  }
}
