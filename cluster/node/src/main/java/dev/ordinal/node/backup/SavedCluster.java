package dev.ordinal.node.backup;

import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import java.time.Duration;
import java.util.List;

/** All that a restore needs beside the store's data. */
public record SavedCluster(
    KeyBundle keys,
    String cluster,
    Realm realm,
    Duration certificateLife,
    List<Endpoints> servers) {
  public static SavedCluster of(KeyBundle keys, NodeFolder server) {
    NodeSettings settings = server.settings();
    return new SavedCluster(
        keys, settings.cluster(), settings.realm(), settings.certificateLife(), server.servers());
  }

  public BackupPlan plan() {
    return keys.backup().orElseThrow();
  }
}
