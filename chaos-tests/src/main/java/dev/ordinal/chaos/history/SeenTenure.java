package dev.ordinal.chaos.history;

/** How long something stays that ends by itself, unless its key is written before. */
public sealed interface SeenTenure {
  /** Until {@code lease} ends. */
  record Leased(long lease) implements SeenTenure {}

  /** For this long, on the clock of spans. */
  record Limited(long time) implements SeenTenure {}
}
