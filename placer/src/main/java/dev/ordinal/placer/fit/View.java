package dev.ordinal.placer.fit;

/** What a search takes a pool to offer. */
public enum View {
  /** What is free. */
  FREE,
  /** What would be free without any reservation. It bounds what a higher priority can get. */
  UNRESERVED,
  /** The whole capacity, if the pool is open and has no reservation. */
  RESERVABLE,
  /** The whole capacity, as if the pool were open and empty. */
  EMPTY
}
