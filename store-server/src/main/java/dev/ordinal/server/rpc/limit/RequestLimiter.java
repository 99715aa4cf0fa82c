package dev.ordinal.server.rpc.limit;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.journal.codec.ElementLimits;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.KeepAliveRequest;
import dev.ordinal.proto.store.v1.LeaseTraceRequest;
import dev.ordinal.proto.store.v1.PlacerGrpc;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.rpc.call.RefusableCall;
import dev.ordinal.server.rpc.read.ReadQuery;
import dev.ordinal.server.rpc.subscribe.SubscribeCalls;
import dev.ordinal.server.wire.BytesMarshaller;
import io.grpc.Context;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the request limits in docs/reference/limits.md. It measures each request while it
 * arrives, and counts its elements before it is decoded.
 */
public final class RequestLimiter extends ServerStreamTracer.Factory {
  /** Fits a frame of transactions, or a read with the most keys of the greatest length. */
  private static final int BYTES_MAX = 16 << 20;

  /** Fits a subscription with the most prefixes of the greatest length. */
  private static final int SUBSCRIBE_BYTES_MAX = 2 << 20;

  /** For all other requests. The largest is a keep-alive with 4096 lease IDs. */
  private static final int SMALL_BYTES_MAX = 64 << 10;

  /** Capacity for the largest request and some smaller ones. */
  private static final long UNFINISHED_BYTES_MAX = 2L * BYTES_MAX;

  /** Smaller requests usually arrive in one piece, and are not counted. */
  private static final int UNCOUNTED_BYTES = 4 << 10;

  /** The Java client sends this many before it receives its credit. */
  private static final int TRANSACTIONS_AT_START = 256;

  /** The header of an array, and a reference to it. */
  private static final int ARRAY_BYTES = 24;

  private static final int KEY_WIRE_BYTES_MIN = 3;
  private static final int KEY_OBJECT_BYTES = 96;

  private static final Map<String, Integer> BYTES_MAX_BY_METHOD =
      Map.of(
          StoreGrpc.getCommitMethod().getFullMethodName(), BYTES_MAX,
          StoreGrpc.getCommitStreamMethod().getFullMethodName(), BYTES_MAX,
          PlacerGrpc.getPlaceMethod().getFullMethodName(), BYTES_MAX,
          StoreGrpc.getReadMethod().getFullMethodName(), BYTES_MAX,
          StoreGrpc.getReadStreamMethod().getFullMethodName(), BYTES_MAX,
          StoreGrpc.getSubscribeMethod().getFullMethodName(), SUBSCRIBE_BYTES_MAX);

  private static final Context.Key<SizeTracer> TRACER = Context.key("request size");

  private final PartialRequests<SizeTracer> unfinished =
      new PartialRequests<>(UNFINISHED_BYTES_MAX);
  private final List<ElementLimits.Rule> rules;

  /** {@code streamCredit}: transactions that may be unanswered on one stream. */
  public RequestLimiter(int streamCredit) {
    rules =
        List.of(
            rule(
                "transactions of a frame",
                Math.max(streamCredit, TRANSACTIONS_AT_START),
                field(CommitFrame.getDescriptor(), CommitFrame.TRANSACTIONS_FIELD_NUMBER)),
            rule(
                "keys of a read",
                ReadQuery.KEYS_MAX,
                field(ReadRequest.getDescriptor(), ReadRequest.KEYS_FIELD_NUMBER),
                field(LeaseTraceRequest.getDescriptor(), LeaseTraceRequest.KEYS_FIELD_NUMBER)),
            rule(
                "prefixes of a subscription",
                SubscribeCalls.PREFIXES_MAX,
                field(SubscribeRequest.getDescriptor(), SubscribeRequest.PREFIXES_FIELD_NUMBER)),
            rule(
                "kept alive",
                Limits.KEPT_ALIVE_MAX,
                field(KeepAliveRequest.getDescriptor(), KeepAliveRequest.LEASES_FIELD_NUMBER),
                field(KeepAliveRequest.getDescriptor(), KeepAliveRequest.SESSIONS_FIELD_NUMBER)));
  }

  private static ElementLimits.Rule rule(String what, long allowed, FieldDescriptor... fields) {
    return ElementLimits.Rule.of(what, allowed, fields);
  }

  private static FieldDescriptor field(Descriptor message, int number) {
    return message.findFieldByNumber(number);
  }

  /** Wraps {@code service}, so that it gets no request over a limit. */
  public ServerServiceDefinition before(ServerServiceDefinition service) {
    ServiceDescriptor was = service.getServiceDescriptor();
    List<ServerMethodDefinition<byte[], ?>> methods =
        service.getMethods().stream().<ServerMethodDefinition<byte[], ?>>map(this::before).toList();
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(was.getName()).setSchemaDescriptor(was.getSchemaDescriptor());
    methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder guarded = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(guarded::addMethod);
    return guarded.build();
  }

  private <Q, R> ServerMethodDefinition<byte[], R> before(ServerMethodDefinition<Q, R> method) {
    MethodDescriptor<Q, R> was = method.getMethodDescriptor();
    Descriptor request =
        ((ProtoMethodDescriptorSupplier) Objects.requireNonNull(was.getSchemaDescriptor()))
            .getMethodDescriptor()
            .getInputType();
    LimitingHandler<Q, R> handler =
        new LimitingHandler<>(
            method, request.getName(), bytesMax(was.getFullMethodName()), elements(request));
    return ServerMethodDefinition.create(
        was.toBuilder(new BytesMarshaller(handler.bytesMax), was.getResponseMarshaller()).build(),
        handler);
  }

  ElementLimits elements(Descriptor request) {
    return new ElementLimits(request, rules);
  }

  private static int bytesMax(String method) {
    return BYTES_MAX_BY_METHOD.getOrDefault(method, SMALL_BYTES_MAX);
  }

  private static RequestFailure tooLarge(long bytes, int bytesMax) {
    return Errors.limit("request bytes", bytes, bytesMax);
  }

  private static RequestFailure noMemory(CallFlow flow) {
    long bytes = flow.connection().account().sharedHeapBytes();
    return Errors.overloaded("bytes of calls and requests", bytes, bytes);
  }

  /** The heap that a call holds for its headers. */
  public static long heapBytes(Metadata headers) {
    long bytes = 0;
    for (byte[] nameOrValue : InternalMetadata.serialize(headers)) {
      bytes += nameOrValue.length + ARRAY_BYTES;
    }
    return bytes;
  }

  /** An upper bound for the decoded request: the services copy each key into its own objects. */
  private static long heapBytes(byte[] request) {
    long keysMax = Math.min(request.length / KEY_WIRE_BYTES_MIN, ReadQuery.KEYS_MAX);
    return 2L * request.length + keysMax * KEY_OBJECT_BYTES;
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    return new SizeTracer(bytesMax(method));
  }

  /** Counts the received bytes of a call's current request. Used by the connection's event loop. */
  private final class SizeTracer extends ServerStreamTracer {
    private final int bytesMax;
    private volatile @Nullable RefusableCall<?, ?> call;
    private long bytes;

    SizeTracer(int bytesMax) {
      this.bytesMax = bytesMax;
    }

    @Override
    public Context filterContext(Context context) {
      return context.withValue(TRACER, this);
    }

    @Override
    public void inboundWireSize(long more) {
      bytes += more;
      if (bytes > bytesMax) {
        refuse(tooLarge(bytes, bytesMax));
      } else if (bytes > UNCOUNTED_BYTES) {
        SizeTracer largest = unfinished.grow(this, bytes);
        if (largest != null) {
          largest.refuse(
              Errors.overloaded(
                  "bytes of unfinished requests", unfinished.bytesMax(), unfinished.bytesMax()));
        }
      }
    }

    private void refuse(RequestFailure why) {
      RefusableCall<?, ?> present = call;
      if (present != null) {
        present.refuse(why);
      }
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long unpackedBytes) {
      end();
    }

    @Override
    public void streamClosed(Status status) {
      end();
    }

    private void end() {
      if (bytes > UNCOUNTED_BYTES) {
        unfinished.end(this);
      }
      bytes = 0;
    }
  }

  /** Applies the limits to one method. */
  private record LimitingHandler<Q, R>(
      ServerMethodDefinition<Q, R> method, String request, int bytesMax, ElementLimits elements)
      implements ServerCallHandler<byte[], R> {

    @Override
    public ServerCall.Listener<byte[]> startCall(ServerCall<byte[], R> call, Metadata headers) {
      // The cast is safe: no method of ServerCall returns a request.
      @SuppressWarnings("unchecked")
      RefusableCall<Q, R> refusable = new RefusableCall<>((ServerCall<Q, R>) call);
      SizeTracer tracer = TRACER.get();
      if (tracer != null) {
        tracer.call = refusable;
      }
      CallFlow flow = CallFlow.current();
      if (!flow.connection().account().hasRoomForCall()) {
        refusable.refuse(noMemory(flow));
        return new ServerCall.Listener<>() {};
      }
      flow.hold(heapBytes(headers));
      return new LimitingListener<>(
          this, refusable, method.getServerCallHandler().startCall(refusable, headers), flow);
    }

    /**
     * Counts a call's single request until the call ends, since it may wait long. Throws if memory
     * is short.
     */
    private void hold(byte[] request, CallFlow flow) {
      if (!method.getMethodDescriptor().getType().clientSendsOneMessage()) {
        return;
      }
      long bytes = heapBytes(request);
      if (request.length > UNCOUNTED_BYTES && !flow.connection().account().hasRoom(bytes)) {
        throw noMemory(flow);
      }
      flow.hold(bytes);
    }

    /**
     * Parses {@code bytes}. Throws {@link RequestFailure} if they are malformed or over a limit.
     */
    Q request(byte[] bytes, CallFlow flow) {
      if (bytes.length > bytesMax) {
        throw tooLarge(bytes.length, bytesMax);
      }
      try {
        Limits.Breach breach = elements.isEmpty() ? null : elements.breach(bytes);
        if (breach != null) {
          throw Errors.limit(breach.what(), breach.value(), breach.allowed());
        }
      } catch (InvalidProtocolBufferException e) {
        throw Errors.malformed("not an encoded " + request);
      }
      hold(bytes, flow);
      try {
        return method.getMethodDescriptor().parseRequest(new BytesMarshaller().stream(bytes));
      } catch (StatusRuntimeException e) {
        throw Errors.malformed("not an encoded " + request);
      }
    }
  }

  /** Checks each request of one call. */
  private static final class LimitingListener<Q, R> extends ServerCall.Listener<byte[]> {
    private final LimitingHandler<Q, R> handler;
    private final RefusableCall<Q, R> call;
    private final ServerCall.Listener<Q> service;
    private final CallFlow flow;

    LimitingListener(
        LimitingHandler<Q, R> handler,
        RefusableCall<Q, R> call,
        ServerCall.Listener<Q> service,
        CallFlow flow) {
      this.flow = flow;
      this.handler = handler;
      this.call = call;
      this.service = service;
    }

    @Override
    public void onMessage(byte[] bytes) {
      if (call.isRefused()) {
        return;
      }
      Q request;
      try {
        request = handler.request(bytes, flow);
      } catch (RequestFailure e) {
        call.refuse(e);
        return;
      }
      service.onMessage(request);
    }

    @Override
    public void onHalfClose() {
      if (!call.isRefused()) {
        service.onHalfClose();
      }
    }

    @Override
    public void onReady() {
      service.onReady();
    }

    @Override
    public void onCancel() {
      service.onCancel();
    }

    /** The service sees a refused call as cancelled. */
    @Override
    public void onComplete() {
      if (call.isRefused()) {
        service.onCancel();
      } else {
        service.onComplete();
      }
    }
  }
}
