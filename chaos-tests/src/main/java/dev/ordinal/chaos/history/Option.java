package dev.ordinal.chaos.history;

import java.util.List;

/** One way to do something: possible if all of it fits, at the same time. */
public record Option(List<SeenGuard> conditions, List<SeenChange> changes) {
  public Option {
    conditions = List.copyOf(conditions);
    changes = List.copyOf(changes);
  }
}
