package dev.ordinal.node.enrol;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.node.backup.BackupState;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.registry.Profiles;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** What a server's join port tells Prometheus. Anybody may ask, so it names nothing. */
final class NodeMetrics {
  private NodeMetrics() {}

  static String text(NodeFolder folder, List<Profiles.Entry> profiles, Instant now) {
    KeyBundle keys = folder.bundle().read();
    Instant authorityEnd =
        new Pem(folder.authority(), keys.inUse().authority().certificate())
            .certificates()
            .getFirst()
            .getNotAfter()
            .toInstant();
    StringBuilder page = new StringBuilder();
    page.append(
        gauge("authority_remaining_seconds", Duration.between(now, authorityEnd).toSeconds()));
    page.append(gauge("rotating", keys.rotation().isPresent() ? 1 : 0));
    profiles.stream()
        .filter(each -> each.isValid(now))
        .map(Profiles.Entry::expiry)
        .min(Comparator.naturalOrder())
        .ifPresent(end ->
            page.append(
                gauge("profile_remaining_seconds", Duration.between(now, end).toSeconds())));
    BackupState.of(folder)
        .ifPresent(backup ->
            page.append(
                gauge(
                    "backup_age_seconds",
                    backup
                        .reached()
                        .map(time -> Long.toString(Duration.between(time, now).toSeconds()))
                        .orElse("+Inf"))));
    return page.toString();
  }

  private static String gauge(String name, Object value) {
    return "# TYPE ordinal_node_" + name + " gauge\nordinal_node_" + name + " " + value + "\n";
  }
}
