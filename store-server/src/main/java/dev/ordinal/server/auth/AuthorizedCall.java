package dev.ordinal.server.auth;

import dev.ordinal.server.access.Demand;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.error.RequestFailure;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A running call, with its caller and the rights that it needs. It can be ended at any time. */
public final class AuthorizedCall {
  /** Ends a call on the transport that it came in on. Safe for use by several threads. */
  public interface Transport {
    /** Ends the call with {@code why}, unless it has ended already. */
    void refuse(RequestFailure why);

    boolean isRefused();
  }

  private final Principal who;
  private final String method;
  private final Demand demand;
  private final Transport call;
  private volatile Collection<RequiredRight> needs = List.of();

  public AuthorizedCall(Principal who, String method, Demand demand, Transport call) {
    this.demand = demand;
    this.who = who;
    this.method = method;
    this.call = call;
  }

  /** Who shares the store as {@code author} on {@code connection}. */
  public static Sender sender(@Nullable AuthorizedCall author, long connection) {
    return new Sender(author == null ? "" : author.who.name(), connection);
  }

  public Principal who() {
    return who;
  }

  public String method() {
    return method;
  }

  public Demand demand() {
    return demand;
  }

  /** The rights that its last request needs. */
  Collection<RequiredRight> needs() {
    return needs;
  }

  /** {@code wanted} may change later, if other threads can iterate over it meanwhile. */
  public void asks(Collection<RequiredRight> wanted) {
    needs = wanted;
  }

  /** What it uses of its caller's quota while it runs. */
  public IdentityQuotas.Amounts amounts() {
    return IdentityQuotas.Amounts.of(IdentityQuotas.Kind.CALLS, 1)
        .and(IdentityQuotas.Kind.SUBSCRIPTIONS, demand() == Demand.SUBSCRIBE ? 1 : 0);
  }

  public boolean isRefused() {
    return call.isRefused();
  }

  public void refuse(RequestFailure why) {
    call.refuse(why);
  }
}
