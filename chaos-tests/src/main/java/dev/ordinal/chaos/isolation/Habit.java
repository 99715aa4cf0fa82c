package dev.ordinal.chaos.isolation;

/**
 * What the connections of one greedy program do.
 *
 * @param cost the true time for which a proposal occupies the leader's state machine
 * @param varies whether most proposals cost only a random part of that
 * @param depth the proposals that each connection keeps unanswered
 * @param timeout the time that it announces for each
 * @param givesUp whether it stops waiting at a random moment before that
 */
record Habit(
    String identity,
    int connections,
    Shape shape,
    long cost,
    boolean varies,
    int depth,
    long timeout,
    boolean givesUp) {

  @Override
  public String toString() {
    return "%d x %d %s%s".formatted(connections, depth, shape, givesUp ? " giving up" : "");
  }
}
