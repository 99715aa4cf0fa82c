package dev.ordinal.server.rpc.place;

import dev.ordinal.placer.queue.Client;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Principal;
import org.jspecify.annotations.Nullable;

/** The rights of a stream. Streams of the same caller are equal, and so share transactions. */
record Credentials(@Nullable AuthorizedCall call) {
  static Credentials of(Client client) {
    return (Credentials) client.credentials();
  }

  /** Whether the store has ended the stream, because its caller has lost a right. */
  boolean isRefused() {
    return call != null && call.isRefused();
  }

  Principal who() {
    return call == null ? Principal.NOBODY : call.who();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Credentials that && who().equals(that.who());
  }

  @Override
  public int hashCode() {
    return who().name().hashCode();
  }
}
