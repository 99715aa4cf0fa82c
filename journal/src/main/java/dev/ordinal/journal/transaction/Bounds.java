package dev.ordinal.journal.transaction;

/**
 * The range of a counter, both ends inclusive. Empty bounds ({@code low > high}) can be
 * constructed, because a client may send them. Validation refuses them.
 */
public record Bounds(long low, long high) {
  public boolean admit(long value) {
    return low <= value && value <= high;
  }
}
