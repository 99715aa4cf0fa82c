package dev.ordinal.chaos.history;

/** What must hold where a transaction takes effect, whatever it read. */
public sealed interface SeenGuard {
  String key();

  record Exists(String key) implements SeenGuard {}

  record Absent(String key) implements SeenGuard {}
}
