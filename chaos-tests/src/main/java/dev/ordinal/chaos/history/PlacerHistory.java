package dev.ordinal.chaos.history;

import java.util.List;

/** What the clients of the placer did in a run, and what it has promised them. */
public record PlacerHistory(List<PlacerCall> calls, List<Due> dues) {
  public static final PlacerHistory NONE = new PlacerHistory(List.of(), List.of());

  public PlacerHistory {
    calls = List.copyOf(calls);
    dues = List.copyOf(dues);
  }

  /**
   * It was the turn of {@code call} when an equal one, or that call itself, was placed at {@code
   * order}. A call has its turn only while it waits at the leader, and during the takeover of a new
   * leader. A call whose stream is broken at any other time may be overtaken.
   */
  public record Due(String call, long order) {}

  /** How many calls have a certain answer. */
  long answered() {
    return calls.stream().filter(call -> !(call.ending() instanceof PlacerCall.InDoubt)).count();
  }
}
