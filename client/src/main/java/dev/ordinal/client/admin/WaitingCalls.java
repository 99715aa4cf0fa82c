package dev.ordinal.client.admin;

import java.util.List;

/**
 * The placers' calls that wait for capacity.
 *
 * @param calls the first of the selected calls, in the order in which they get capacity
 * @param total the number of all selected calls
 */
public record WaitingCalls(List<WaitingCall> calls, long total) {
  /** The most calls of one listing. */
  public static final int LIMIT_MAX = 10_000;

  /** Copies the list. */
  public WaitingCalls {
    calls = List.copyOf(calls);
  }
}
