package dev.ordinal.server.backlog;

/**
 * The size of a proposal, as far as it shows before the proposal is applied.
 *
 * @param nanos its nominal cost: the time that a warm replica on a processor of its own would need
 * @param isOpenEnded whether the state decides its cost, as it does for the deletion of a range
 */
public record Work(int commands, long bytes, long nanos, boolean isOpenEnded) {
  public static final Work NONE = new Work(0, 0, 0, false);

  public Work and(Work more) {
    return new Work(
        commands + more.commands,
        bytes + more.bytes,
        nanos + more.nanos,
        isOpenEnded || more.isOpenEnded);
  }
}
