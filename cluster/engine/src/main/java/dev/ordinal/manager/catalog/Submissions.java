package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import java.util.stream.Stream;

/** The rows in the queues of users' schedulers. Only the kit interprets them. */
@Internal
public final class Submissions {
  public static final String SHELF = "submitted";

  private Submissions() {}

  /** Counts those of all clusters and schedulers. */
  public static long count(Catalog seen) {
    return paths(seen).count();
  }

  /** Names each as {@code CLUSTER/SCHEDULER/NAME}. */
  public static Stream<String> paths(Catalog seen) {
    return new Shelf<>(SHELF, Object.class).names(seen, "");
  }
}
