package dev.ordinal.console.past;

import dev.ordinal.client.Key;
import dev.ordinal.manager.catalog.Keys;
import java.util.List;

/** What an {@link UndoLog} keeps when a row changes. */
enum UndoKind {
  /** The earlier state of the instance that the row is a part of. */
  INSTANCE,
  /** A summary of the earlier task. */
  TASK,
  /** The order ID of the earlier row. The row can be large, so it stays in the store. */
  VERSION,
  /** Nothing: earlier rows of this kind are seldom read. */
  NOTHING;

  /** The parts of {@code ecs/KIND/CLUSTER/NAME}. */
  private static final int NAMED = 4;

  static UndoKind of(Key key) {
    List<String> parts = Keys.parts(key);
    boolean isNamed = parts.size() >= NAMED;
    return switch (Keys.kind(parts.get(1)).orElse(null)) {
      case INSTANCES, AGENTS, FREE, PORTS, GPUS, PLACED -> isNamed ? INSTANCE : NOTHING;
      case TASKS -> isNamed ? TASK : NOTHING;
      case CLUSTERS, SERVICES, FAMILIES, DEFINITIONS -> VERSION;
      case null -> VERSION; // A shelf, such as that of the jobs.
      default -> NOTHING;
    };
  }

  /** Whether the log needs the content of the earlier row. */
  boolean needsRow() {
    return this == INSTANCE || this == TASK;
  }
}
