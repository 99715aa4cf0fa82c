package dev.ordinal.console.view;

import dev.ordinal.client.admin.ReplicaStatus;
import org.jspecify.annotations.Nullable;

/**
 * What one replica answered.
 *
 * @param node 0 if it has never answered, and no other replica has named it
 * @param status null if it did not answer
 * @param failure why it did not
 */
public record ReplicaLine(
    int node, String address, @Nullable ReplicaStatus status, @Nullable String failure) {

  /** What a page shows of it. */
  public record Shown(
      int node,
      String address,
      String role,
      long order,
      long uptimeMillis,
      long residentBytes,
      @Nullable Long diskFreeBytes) {}

  public boolean leads() {
    return status != null && status.role() == ReplicaStatus.Role.LEADER;
  }

  public long order() {
    return status == null ? 0 : status.current().value();
  }

  public Shown shown() {
    if (status == null) {
      return new Shown(node, address, "DOWN", 0, 0, 0, null);
    }
    return new Shown(
        node,
        address,
        status.role().name(),
        order(),
        status.figures().uptimeMillis(),
        status.figures().residentBytes(),
        status.space().diskFreeBytes());
  }
}
