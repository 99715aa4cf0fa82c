package dev.ordinal.chaos.history;

/** A kind of client whose operations are reported apart from the others. */
public enum ClientRole {
  /** It reads from a mirror that has only some of the keys. */
  PARTIAL_MIRROR,
  /** Its reads are views of a watch: they have only pools, each {@link SeenRow#watched}. */
  POOL_WATCH,
  /** It is another process, so the spans of its commits begin with the start of that process. */
  KILLED_SCHEDULER
}
