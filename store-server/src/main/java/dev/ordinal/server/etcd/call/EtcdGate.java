package dev.ordinal.server.etcd.call;

import com.google.rpc.Code;
import dev.ordinal.client.internal.tls.CertificateRefused;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.access.RequiredRight;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.net.CallerCertificate;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.rpc.auth.Authenticator;
import dev.ordinal.server.rpc.auth.ConnectionQuota;
import dev.ordinal.server.rpc.call.CurrentCall;
import dev.ordinal.server.rpc.call.RefusableCall;
import dev.ordinal.server.rpc.limit.RequestLimiter;
import dev.ordinal.server.wire.BytesMarshaller;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Admits the calls of etcd's clients, over gRPC and JSON. It checks memory, leader, identity and
 * quota, and parses the requests. Rights on keys are checked by the services.
 */
public final class EtcdGate {
  /** A larger message is refused by the transport, as in etcd. */
  public static final int MESSAGE_BYTES_MAX = RequestParser.BYTES_MAX + (512 << 10);

  /** Smaller requests are part of what every call is charged. */
  private static final int UNCOUNTED_BYTES = 1 << 10;

  /** A request is held as a message, as operations and as a command. */
  private static final int COPIES = 3;

  private final EtcdBackend backend;
  private final Authorizer access;
  private final Authenticator credentials;
  private final FirstRevision firstRevision;
  private final LeaderRequirement leader;
  private final WatchableRevision watchable;
  private final Map<String, LongSupplier> calls = new TreeMap<>();

  public EtcdGate(EtcdBackend backend) {
    this.backend = backend;
    this.access = backend.access();
    this.credentials = new Authenticator(access);
    this.firstRevision = new FirstRevision(backend);
    this.watchable = new WatchableRevision(backend);
    this.leader = new LeaderRequirement(backend.store());
  }

  /** Ends the streams of a stalled replica. Call it several times a second. */
  public void poll() {
    leader.poll();
  }

  /** The number of calls of each method so far. */
  public Map<String, LongSupplier> calls() {
    return Collections.unmodifiableMap(calls);
  }

  /** Puts the gate before {@code method}. The result takes encoded requests. */
  public <Q, R> ServerMethodDefinition<byte[], R> before(ServerMethodDefinition<Q, R> method) {
    MethodDescriptor<Q, R> was = method.getMethodDescriptor();
    Handler<Q, R> handler = new Handler<>(method);
    calls.put(Objects.requireNonNull(was.getBareMethodName()), handler.count::sum);
    BytesMarshaller bytes = new BytesMarshaller(RequestParser.BYTES_MAX);
    return ServerMethodDefinition.create(
        was.toBuilder(bytes, was.getResponseMarshaller()).build(), handler);
  }

  /** A write has the demand {@code TRANSACTION}, so that its caller always learns the outcome. */
  private static Demand demandOf(MethodDescriptor<?, ?> method) {
    return switch (Objects.requireNonNull(method.getBareMethodName())) {
      case "AuthStatus", "Authenticate" -> Demand.NOTHING;
      case "Status", "MemberList", "Alarm", "Compact" -> Demand.SOME_RIGHT;
      case "Range", "Leader", "Observe" -> Demand.READ;
      // A stream is no subscription. Each of its watches has its own right and share.
      case "Watch" -> Demand.SOME_RIGHT;
      case "Put", "DeleteRange", "Txn", "Lock", "Unlock", "Campaign", "Proclaim", "Resign" ->
          Demand.TRANSACTION;
      case "LeaseGrant", "LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive" -> Demand.OWN_LEASES;
      default -> Demand.ADMINISTRATOR;
    };
  }

  private final class Handler<Q, R> implements ServerCallHandler<byte[], R> {
    private final ServerCallHandler<Q, R> service;
    private final MethodDescriptor<Q, R> method;
    private final RequestParser<Q> parser;
    private final Demand demand;
    private final LongAdder count = new LongAdder();

    Handler(ServerMethodDefinition<Q, R> definition) {
      this.service = definition.getServerCallHandler();
      this.method = definition.getMethodDescriptor();
      this.parser = new RequestParser<>(method);
      this.demand = demandOf(method);
    }

    @Override
    public ServerCall.Listener<byte[]> startCall(ServerCall<byte[], R> call, Metadata headers) {
      count.increment();
      // The cast is safe: no method of ServerCall returns a request.
      @SuppressWarnings("unchecked")
      RefusableCall<Q, R> refusable = new RefusableCall<>((ServerCall<Q, R>) call, backend::toGrpc);
      Admission<Q, R> admission = new Admission<>(this, refusable, headers);
      if (firstRevision.isReached()) {
        admission.start();
      } else {
        Runnable start = Context.current().wrap(admission::start);
        firstRevision.await(refusable, EventLoops.current(), start);
      }
      return admission;
    }
  }

  /** One call. Used by the event loop of its connection. */
  private final class Admission<Q, R> extends ServerCall.Listener<byte[]> {
    private final Handler<Q, R> handler;
    private final RefusableCall<Q, R> call;
    private final Metadata headers;
    private final CallFlow flow = CallFlow.current();
    private @Nullable AuthorizedCall caller;
    private ServerCall.@Nullable Listener<Q> service;
    private boolean ended;

    /** What arrived before the service had returned its listener, as after a delayed start. */
    private final List<Runnable> early = new ArrayList<>(0);

    Admission(Handler<Q, R> handler, RefusableCall<Q, R> call, Metadata headers) {
      this.handler = handler;
      this.call = call;
      this.headers = headers;
    }

    void start() {
      if (ended) {
        return;
      }
      try {
        if (!flow.connection().account().hasRoomForCall()) {
          throw noMemory();
        }
        flow.hold(RequestLimiter.heapBytes(headers));
        leader.enter(call, handler.method, headers);
        authenticate();
      } catch (RequestFailure | EtcdFailure e) {
        call.fail(backend.toGrpc(e));
        return;
      }
      if (watchable.needsCommit() && handler.demand != Demand.NOTHING && !call.isRefused()) {
        Executor loop = Context.current().fixedContextExecutor(EventLoops.current());
        watchable.commit(caller, () -> serveOn(loop));
      } else {
        serve();
      }
    }

    private void serveOn(Executor loop) {
      try {
        loop.execute(this::serve);
      } catch (RejectedExecutionException stopping) {
        // The connection has closed with its event loop.
      }
    }

    private void serve() {
      if (ended) {
        return;
      }
      service =
          caller == null
              ? handler.service.startCall(call, headers)
              : Contexts.interceptCall(
                  CurrentCall.contextWith(caller), call, headers, handler.service);
      early.forEach(Runnable::run);
      early.clear();
    }

    private void requireCertificate() {
      SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      CallerCertificate shown = session == null ? null : CallerCertificate.of(session);
      if (shown == null) {
        throw EtcdFailure.own(
            Code.UNAUTHENTICATED,
            "the call has no client certificate, which --etcd-client-cert-auth requires");
      }
      try {
        var _ = shown.verified();
      } catch (CertificateRefused refused) {
        throw Errors.badCertificate(refused);
      }
    }

    private void authenticate() {
      if (backend.settings().requiresCertificate()) {
        requireCertificate();
      }
      if (access.awaitsRules()) {
        throw Errors.rulesAwaited();
      }
      // A stream must survive the first rule. A unary call is then refused.
      if (!access.hasRules() && handler.method.getType() == MethodDescriptor.MethodType.UNARY) {
        return;
      }
      String name = handler.method.getFullMethodName();
      Principal who = Principal.NOBODY;
      AuthorizedCall authorized;
      try {
        who = credentials.of(call, headers);
        ConnectionQuota.requireRoom(call.getAttributes(), who);
        authorized = new AuthorizedCall(who, name, handler.demand, call);
        access.enter(authorized);
      } catch (RequestFailure e) {
        AuditLog.refused(who, name, e.getMessage());
        throw e;
      }
      caller = authorized;
      if (handler.demand == Demand.ADMINISTRATOR) {
        authorized.asks(List.of(RequiredRight.ADMINISTRATOR));
      }
      var _ = access.authorize(authorized);
    }

    private RequestFailure noMemory() {
      long bytes = flow.connection().account().sharedHeapBytes();
      return Errors.overloaded("bytes of calls and requests", bytes, bytes);
    }

    @Override
    public void onMessage(byte[] bytes) {
      if (call.isRefused()) {
        return;
      }
      if (service == null) {
        early.add(() -> onMessage(bytes));
        return;
      }
      Q request;
      try {
        hold(bytes.length);
        request = handler.parser.parse(bytes);
      } catch (RequestFailure | EtcdFailure e) {
        call.fail(backend.toGrpc(e));
        return;
      }
      service.onMessage(request);
    }

    /** Counts a call's single request until the call ends, since it may wait long. */
    private void hold(int bytes) {
      if (bytes > UNCOUNTED_BYTES && handler.method.getType().clientSendsOneMessage()) {
        long heap = (long) COPIES * bytes;
        if (!flow.connection().account().hasRoom(heap)) {
          throw noMemory();
        }
        flow.hold(heap);
      }
    }

    @Override
    public void onHalfClose() {
      if (service == null) {
        early.add(this::onHalfClose);
      } else if (!call.isRefused()) {
        service.onHalfClose();
      }
    }

    @Override
    public void onReady() {
      if (service != null) {
        service.onReady();
      }
    }

    @Override
    public void onCancel() {
      end(true);
    }

    /** The service sees a refused call as cancelled. */
    @Override
    public void onComplete() {
      end(call.isRefused());
    }

    private void end(boolean cancelled) {
      ended = true;
      leader.leave(call);
      if (caller != null) {
        access.leave(caller);
      }
      if (service != null && cancelled) {
        service.onCancel();
      } else if (service != null) {
        service.onComplete();
      }
    }
  }
}
