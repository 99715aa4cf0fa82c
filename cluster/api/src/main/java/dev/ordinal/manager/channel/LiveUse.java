package dev.ordinal.manager.channel;

import java.util.Map;

/** Knows what running tasks use, without asking their agents. */
public interface LiveUse {
  LiveUse UNKNOWN = _ -> Map.of();

  /** The tasks of a cluster whose group begins with {@code groups}. */
  record Scope(String cluster, String groups) {}

  /** Returns the recent samples by the ID of their task. It does not wait. */
  Map<String, TaskUsage> of(Scope scope);
}
