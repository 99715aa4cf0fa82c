package dev.ordinal.server.rpc.auth;

import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.error.RequestFailure;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Counts each connection against the identity of its certificate, or else of its first token. A
 * connection over the quota stays open, because its client would reconnect at once. Its calls get
 * an error that says why.
 */
public final class ConnectionQuota extends ServerTransportFilter {
  private static final Attributes.Key<Place> PLACE = Attributes.Key.create("place in a share");

  private final Authorizer access;

  public ConnectionQuota(Authorizer access) {
    this.access = access;
  }

  /** Throws if this connection exceeds the quota of {@code caller}. */
  public static void requireRoom(Attributes connection, Principal caller) {
    Place place = connection.get(PLACE);
    if (place != null) {
      place.takeFor(caller);
    }
  }

  @Override
  public Attributes transportReady(Attributes attributes) {
    SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    Principal certified = session == null ? Principal.NOBODY : Authenticator.subject(session);
    Place place = new Place(certified);
    try {
      place.takeFor(certified);
    } catch (RequestFailure _) {
      // Each call tries again, and gets the error.
    }
    return attributes.toBuilder().set(PLACE, place).build();
  }

  /** {@code attributes}: null if the connection ended before it was ready. */
  @Override
  public void transportTerminated(@Nullable Attributes attributes) {
    Place place = attributes == null ? null : attributes.get(PLACE);
    if (place != null) {
      place.end();
    }
  }

  /** The quota reservation of one connection. It is anonymous until an identity is known. */
  private final class Place {
    private final Principal certified;
    private IdentityQuotas.@Nullable Reservation held;
    private boolean isFinal;

    Place(Principal certified) {
      this.certified = certified;
    }

    synchronized void takeFor(Principal caller) {
      Principal who = certified.isNobody() ? caller : certified;
      if (isFinal || (held != null && who.isNobody())) {
        return;
      }
      IdentityQuotas.Reservation next =
          access.take(who, IdentityQuotas.Amounts.of(IdentityQuotas.Kind.CONNECTIONS, 1));
      release();
      held = next;
      isFinal = !who.isNobody();
    }

    synchronized void end() {
      release();
      isFinal = true;
    }

    private void release() {
      if (held != null) {
        held.release();
        held = null;
      }
    }
  }
}
