package dev.ordinal.server.rpc;

import dev.ordinal.server.access.Demand;
import dev.ordinal.server.access.RequiredRight;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A call while it is under way: by whom, and what it takes. It can be ended at any time. */
final class AuthorizedCall {
  private static final Context.Key<AuthorizedCall> CURRENT = Context.key("authorized call");

  private final Subject who;
  private final String method;
  private final RefusableCall<?, ?> call;
  private volatile List<RequiredRight> needs = List.of();

  AuthorizedCall(Subject who, String method, RefusableCall<?, ?> call) {
    this.who = who;
    this.method = method;
    this.call = call;
  }

  /** That of the call that comes in on this thread; null: no rules existed when it came. */
  static @Nullable AuthorizedCall current() {
    return CURRENT.get();
  }

  Context within(Context context) {
    return context.withValue(CURRENT, this);
  }

  Subject who() {
    return who;
  }

  String method() {
    return method;
  }

  Demand demand() {
    return Demand.of(method);
  }

  /** Of the last request. */
  List<RequiredRight> needs() {
    return needs;
  }

  void asks(List<RequiredRight> wanted) {
    needs = wanted;
  }

  /** What it takes of its caller's share while it is under way. */
  Quotas.Amounts amounts() {
    return Quotas.Amounts.of(Quotas.Kind.CALLS, 1)
        .and(Quotas.Kind.SUBSCRIPTIONS, demand() == Demand.SUBSCRIBE ? 1 : 0);
  }

  boolean isRefused() {
    return call.isRefused();
  }

  void refuse(StatusRuntimeException why) {
    call.refuse(why);
  }
}
