package dev.ordinal.manager.model;

import org.jspecify.annotations.Nullable;

/**
 * A target of a service: the address and port of one of its tasks.
 *
 * @param task its ID
 * @param address the IP address at which others reach the instance
 * @param drainingSince when the target was deregistered; the task then finishes its requests. Null:
 *     it is registered and gets new requests
 */
public record Target(String task, String address, int port, @Nullable Moment drainingSince) {
  public boolean isRegistered() {
    return drainingSince == null;
  }

  /** Returns the target deregistered, without new requests from {@code now} on. */
  public Target draining(Moment now) {
    return new Target(task, address, port, now);
  }
}
