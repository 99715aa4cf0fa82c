package dev.ordinal.server.rpc.auth;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.rpc.call.RefusableCall;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Authenticates every call, and passes a request on only if {@link Authorizer} allows it. */
public final class AccessInterceptor implements ServerInterceptor {

  /** Allowed before the first rules exist, because it shows why a new store has no leader yet. */
  private static final String STATUS = StoreGrpc.getStatusMethod().getFullMethodName();

  private final Authorizer access;
  private final Authenticator credentials;

  public AccessInterceptor(Authorizer access) {
    this.access = access;
    this.credentials = new Authenticator(access);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String method = call.getMethodDescriptor().getFullMethodName();
    if (access.awaitsRules() && Demand.of(method) != Demand.NOTHING && !method.equals(STATUS)) {
      new RefusableCall<>(call).refuse(Errors.rulesAwaited());
      return new ServerCall.Listener<>() {};
    }
    // A stream must survive the first rule. A unary call is then refused, and retried.
    if (!access.hasRules()
        && call.getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY) {
      return next.startCall(call, headers);
    }
    RefusableCall<Q, A> refusable = new RefusableCall<>(call);
    Principal who = Principal.NOBODY;
    AuthorizedCall authorized;
    try {
      who = credentials.of(call, headers);
      ConnectionQuota.requireRoom(call.getAttributes(), who);
      authorized = new AuthorizedCall(who, method, Demand.of(method), refusable);
      access.enter(authorized);
    } catch (RequestFailure e) {
      AuditLog.refused(who, method, e.getMessage());
      refusable.refuse(e);
      return new ServerCall.Listener<>() {};
    }
    return new Listener<>(
        authorized,
        Contexts.interceptCall(CurrentCall.contextWith(authorized), refusable, headers, next));
  }

  /** Authorizes each request of one call. */
  private final class Listener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final AuthorizedCall authorized;

    Listener(AuthorizedCall authorized, ServerCall.Listener<Q> service) {
      super(service);
      this.authorized = authorized;
    }

    @Override
    public void onMessage(Q request) {
      try {
        authorized.asks(RequestRights.of(authorized.demand(), request));
      } catch (RequestFailure e) {
        authorized.refuse(e);
        return;
      }
      if (access.authorize(authorized)) {
        note(request);
        super.onMessage(request);
      }
    }

    private void note(Q request) {
      boolean changes =
          authorized.method().endsWith("/Change") || authorized.demand() == Demand.ADMINISTRATOR;
      if (changes && request instanceof Message message && !message.getAllFields().isEmpty()) {
        AuditLog.changed(
            authorized, TextFormat.printer().emittingSingleLine(true).printToString(message));
      }
    }

    @Override
    public void onHalfClose() {
      if (!authorized.isRefused()) {
        super.onHalfClose();
      }
    }

    @Override
    public void onCancel() {
      access.leave(authorized);
      super.onCancel();
    }

    /** The service sees a refused call as cancelled. */
    @Override
    public void onComplete() {
      access.leave(authorized);
      if (authorized.isRefused()) {
        super.onCancel();
      } else {
        super.onComplete();
      }
    }
  }
}
