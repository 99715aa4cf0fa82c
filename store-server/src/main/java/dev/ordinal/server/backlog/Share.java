package dev.ordinal.server.backlog;

import java.util.Comparator;

/** The state of one identity in the {@link FairQueue}. */
final class Share {
  private static final Comparator<Flow> BY_DUE =
      Comparator.<Flow>comparingLong(flow -> flow.due).thenComparingLong(flow -> flow.turn);

  /** Its flows that have waiting entries. Their virtual time is apart from that of the shares. */
  final Lines<Flow> lines = new Lines<>(BY_DUE, flow -> flow.served);

  /** Its flows in the queue, and those of them that are active. */
  int flows;

  int activeFlows;

  /** The virtual time up to which it has been served. It is fixed while the share is lined up. */
  long served;

  /** Orders the shares that have been served equally. */
  long turn;
}
