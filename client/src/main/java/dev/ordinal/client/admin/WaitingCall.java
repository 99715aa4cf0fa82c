package dev.ordinal.client.admin;

import dev.ordinal.client.Key;
import java.time.Duration;
import java.util.List;

/**
 * A placer's call that waits for capacity.
 *
 * @param key the key of its first task
 * @param tasks the number of its tasks
 * @param position its place among all waiting calls, from 1
 * @param caller the caller's identity; empty if it has none
 * @param waited how long it has waited at the present leader
 * @param remaining how much longer it may wait
 * @param lacks what it waits for; the wording may change
 * @param reserved the pools and names that it has reserved
 */
public record WaitingCall(
    Key key,
    int tasks,
    int priority,
    long position,
    String caller,
    Duration waited,
    Duration remaining,
    String lacks,
    List<Key> reserved) {
  /** Copies the list. */
  public WaitingCall {
    reserved = List.copyOf(reserved);
  }
}
