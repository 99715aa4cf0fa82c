package dev.ordinal.server.etcd.gateway;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import dev.ordinal.http.OriginCheck;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.service.UnservedMethods;
import dev.ordinal.server.net.SharedPort;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.rpc.auth.ConnectionQuota;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the HTTP/1.1 connections of the etcd port. */
public final class JsonGateway implements SharedPort.Http {
  private static final Logger LOG = LoggerFactory.getLogger(JsonGateway.class);

  /** The largest request in base64, with space for the JSON around it. */
  private static final int BODY_BYTES_MAX = 3 << 20;

  /** Requests that may wait on one connection for the answer to an earlier one. */
  private static final int PIPELINED_MAX = 16;

  private static final String METADATA_PREFIX = "grpc-metadata-";

  private final EtcdBackend backend;
  private final Outbound outbound;
  private final Map<String, Route> routes = new HashMap<>();
  private final HealthPages pages;
  private final OriginCheck origins;
  private final ConnectionQuota quota;

  /**
   * A method that takes encoded requests.
   *
   * @param request the default instance of its request
   */
  public record Route(ServerMethodDefinition<byte[], ?> method, Message request) {}

  public JsonGateway(
      EtcdBackend backend, Outbound outbound, List<Route> served, String advertisedHost) {
    this.backend = backend;
    this.outbound = outbound;
    this.pages = new HealthPages(backend);
    this.origins = OriginCheck.forPrograms(advertisedHost);
    this.quota = new ConnectionQuota(backend.access());
    served.forEach(each -> routes.put(each.method.getMethodDescriptor().getFullMethodName(), each));
  }

  @Override
  public List<ChannelHandler> handlers(Attributes connection) {
    return List.of(
        // Below the codec, which would make an HTTP chunk of each piece.
        new ChunkedWriteHandler(),
        new HttpServerCodec(),
        new HttpObjectAggregator(BODY_BYTES_MAX),
        new Connection(quota.transportReady(outbound.connected(connection))));
  }

  private static Metadata metadata(HttpHeaders headers) {
    Metadata metadata = new Metadata();
    for (String name : List.of("authorization", "hasleader")) {
      String value = headers.get(METADATA_PREFIX + name, headers.get(name));
      if (value != null) {
        metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
      }
    }
    return metadata;
  }

  /** Answers the requests of one connection, one after the other. */
  private final class Connection extends ChannelInboundHandlerAdapter {
    private final Attributes attributes;
    private final Queue<FullHttpRequest> pipelined = new ArrayDeque<>();
    private @Nullable GatewayCall<?> running;
    private boolean busy;

    Connection(Attributes attributes) {
      this.attributes = attributes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object request) {
      pipelined.add((FullHttpRequest) request);
      if (pipelined.size() > PIPELINED_MAX) {
        var _ = context.close();
      } else if (!busy) {
        next(context);
      }
    }

    private void next(ChannelHandlerContext context) {
      FullHttpRequest request = pipelined.poll();
      running = null;
      busy = request != null;
      outbound.setCalls(attributes, busy ? 1 : 0);
      if (request == null) {
        return;
      }
      HttpReply reply = new HttpReply(context, request, () -> next(context));
      try {
        serve(request, reply);
      } catch (EtcdFailure e) {
        refuse(backend.toGrpc(e).getStatus(), reply);
      } finally {
        request.release();
      }
    }

    private void serve(FullHttpRequest request, HttpReply reply) {
      if (request.decoderResult().isFailure()) {
        throw EtcdFailure.own(Code.INVALID_ARGUMENT, "the request is not valid HTTP/1.1");
      }
      refuseWebPages(request.headers());
      QueryStringDecoder uri = decode(request.uri());
      String method = GatewayPaths.methodAt(uri.path());
      if (method == null) {
        if (!pages.serve(uri, reply)) {
          reply.text(
              HttpResponseStatus.NOT_FOUND,
              "not found; this port serves /v3/..., /version, /health, /livez and /readyz");
        }
      } else if (!request.method().equals(HttpMethod.POST)) {
        reply.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "POST only");
      } else if (routes.get(method) instanceof Route(var definition, Message prototype)) {
        String body = request.content().toString(StandardCharsets.UTF_8);
        start(definition, JsonMessages.requests(body, prototype), request.headers(), reply);
      } else {
        refuse(UnservedMethods.refusal(method), reply);
      }
    }

    private void refuseWebPages(HttpHeaders headers) {
      if (OriginCheck.isFromPage(headers)) {
        throw EtcdFailure.own(
            Code.PERMISSION_DENIED,
            "requests of web pages are refused: this one has the header Origin");
      }
      // With DNS rebinding, a page reaches loopback under its own name. TLS would expose that.
      boolean exposed =
          attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null
              && attributes.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR) instanceof InetSocketAddress local
              && local.getAddress().isLoopbackAddress();
      if (exposed && !origins.acceptsHost(headers)) {
        throw EtcdFailure.own(
            Code.PERMISSION_DENIED,
            "on loopback, the header Host must be localhost, an IP address, or the host of"
                + " --advertise-etcd");
      }
    }

    private static QueryStringDecoder decode(String target) {
      QueryStringDecoder uri = new QueryStringDecoder(target);
      try {
        var _ = uri.path();
        var _ = uri.parameters();
      } catch (IllegalArgumentException e) {
        throw EtcdFailure.own(Code.INVALID_ARGUMENT, "the URL has an invalid escape");
      }
      return uri;
    }

    private <R> void start(
        ServerMethodDefinition<byte[], R> method,
        List<byte[]> requests,
        HttpHeaders headers,
        HttpReply reply) {
      MethodDescriptor<byte[], R> descriptor = method.getMethodDescriptor();
      if (requests.size() > 1 && descriptor.getType().clientSendsOneMessage()) {
        throw EtcdFailure.own(Code.INVALID_ARGUMENT, "the body must be one JSON object");
      }
      GatewayCall<R> call = new GatewayCall<>(descriptor, attributes, reply, requests);
      running = call;
      call.start(outbound, metadata(headers), method.getServerCallHandler());
    }

    private static void refuse(Status status, HttpReply reply) {
      reply.json(JsonMessages.httpStatus(status), JsonMessages.error(status));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      pipelined.forEach(FullHttpRequest::release);
      pipelined.clear();
      if (running != null) {
        running.cancel();
      }
      quota.transportTerminated(attributes);
      context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      LOG.atDebug().setCause(failure).log("closing a connection of the JSON gateway");
      var _ = context.close();
    }
  }
}
