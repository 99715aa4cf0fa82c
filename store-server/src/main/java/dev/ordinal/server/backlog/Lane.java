package dev.ordinal.server.backlog;

/** The kinds of proposals. Each has some capacity of its own, so none shuts out a lighter one. */
enum Lane {
  /** Those of {@link Sender#STORE}. It has no limit. */
  URGENT,

  /** A small proposal of a sender that has little waiting or in flight. */
  LIGHT,

  ORDINARY,

  /** Those that may take long. They go in groups of one slot, one group after the other. */
  LONG
}
