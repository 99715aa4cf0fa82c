package dev.ordinal.manager.model;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A group of container instances, services and tasks. */
public record Cluster(String clusterArn, String clusterName, Status status) {
  private static final String DEFAULT = "default";

  public Cluster {
    Objects.requireNonNull(clusterName, "clusterName");
  }

  /** Whether it can be used. */
  public enum Status {
    ACTIVE,
    /** Deleted; it can still be described. */
    INACTIVE
  }

  /** The name in {@code text}, an ARN or the name itself; without text: {@code default}. */
  public static String nameIn(@Nullable String text) {
    return text == null || text.isBlank() ? DEFAULT : Realm.name(Realm.Kind.CLUSTER, text);
  }

  public boolean isActive() {
    return status == Status.ACTIVE;
  }
}
