package dev.ordinal.node.backup;

import dev.ordinal.node.folder.BackupPlan;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/**
 * A {@link SavedCluster} as the backup stores it. No server can decrypt that, so a server checks
 * the stored copy by comparing it with these bytes.
 */
public final class SealedKeys {
  private final UUID history;
  private final SavedCluster saved;
  private final byte[] content;

  public SealedKeys(UUID history, SavedCluster saved) {
    this.history = history;
    this.saved = saved;
    this.content = saved.plan().seal().seal(JsonMapper.shared().writeValueAsBytes(saved));
  }

  UUID history() {
    return history;
  }

  long revision() {
    return saved.keys().revision();
  }

  BackupPlan plan() {
    return saved.plan();
  }

  byte[] content() {
    return content.clone();
  }
}
