package dev.ordinal.server.etcd;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdGate;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.gateway.JsonGateway;
import dev.ordinal.server.etcd.service.EtcdKv;
import dev.ordinal.server.etcd.service.EtcdLeases;
import dev.ordinal.server.etcd.service.EtcdLocks;
import dev.ordinal.server.etcd.service.EtcdMaintenance;
import dev.ordinal.server.etcd.service.KvEngine;
import dev.ordinal.server.etcd.service.UnservedMethods;
import dev.ordinal.server.etcd.watch.WatchFigures;
import dev.ordinal.server.etcd.watch.WatchService;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.Listener;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.rpc.auth.ConnectionQuota;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.HealthStatusManager;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The port that serves etcd's API, as gRPC and as JSON. */
public final class EtcdPort implements AutoCloseable {
  private static final long POLL_MILLIS = 100;

  /** etcd's defaults. Its clients may be busy for longer than Ordinal's own. */
  private static final Duration PING_AFTER = Duration.ofHours(2);

  private static final Duration PING_TIMEOUT = Duration.ofSeconds(20);

  private final EtcdBackend backend;
  private final EtcdGate gate;
  private final EtcdLocks locks;
  private final WatchService watches;
  private final Listener listener;
  private final Future<?> polling;

  /**
   * How the port listens.
   *
   * @param advertisedHost the host in this replica's URL
   */
  public record Setup(String advertisedHost, Encryption encryption, EventLoops loops) {}

  /** Throws {@link ListenFailure} if the address cannot be listened on. */
  public EtcdPort(Setup setup, EtcdBackend backend, Outbound outbound) {
    this.backend = backend;
    this.gate = new EtcdGate(backend);
    KvEngine engine = new KvEngine(backend, outbound);
    EtcdLeases leases = new EtcdLeases(backend);
    this.locks = new EtcdLocks(backend, engine, leases);
    this.watches = new WatchService(backend, outbound);
    boolean peersUseTls = setup.loops.encryption().credentials() != null;
    List<JsonGateway.Route> routes =
        Stream.of(
                new EtcdKv(backend, engine).methods(),
                leases.methods(),
                locks.methods(),
                watches.methods(),
                new EtcdMaintenance(backend, peersUseTls).methods())
            .flatMap(Collection::stream)
            .map(this::route)
            .toList();
    this.listener = listen(setup, routes, outbound);
    this.polling =
        backend
            .timer()
            .scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private JsonGateway.Route route(ServerMethodDefinition<?, ?> method) {
    return new JsonGateway.Route(
        gate.before(method), EtcdMessages.requestOf(method.getMethodDescriptor()));
  }

  private Listener listen(Setup setup, List<JsonGateway.Route> routes, Outbound outbound) {
    JsonGateway gateway = new JsonGateway(backend, outbound, routes, setup.advertisedHost);
    return Listener.open(
        new Listener.Offer(
            Listener.Callers.ETCD,
            backend.settings().listen(),
            setup.encryption,
            services(routes),
            builder -> {
              outbound.guard(builder);
              builder
                  .addTransportFilter(new ConnectionQuota(backend.access()))
                  .fallbackHandlerRegistry(new UnservedMethods())
                  .keepAliveTime(PING_AFTER.toSeconds(), TimeUnit.SECONDS)
                  .keepAliveTimeout(PING_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            },
            EtcdGate.MESSAGE_BYTES_MAX),
        setup.loops,
        gateway);
  }

  private static List<ServerServiceDefinition> services(List<JsonGateway.Route> routes) {
    Map<String, ServerServiceDefinition.Builder> services = new TreeMap<>();
    for (JsonGateway.Route route : routes) {
      String name = Objects.requireNonNull(route.method().getMethodDescriptor().getServiceName());
      services
          .computeIfAbsent(name, ServerServiceDefinition::builder)
          .addMethod(allowingPieces(route.method()));
    }
    // Load balancers and some clients ask for gRPC's own health check.
    return Stream.concat(
            services.values().stream().map(ServerServiceDefinition.Builder::build),
            Stream.of(new HealthStatusManager().getHealthService().bindService()))
        .toList();
  }

  /** gRPC does not see an answer that is sent in pieces, and would miss it in a unary call. */
  private static <Q, R> ServerMethodDefinition<Q, R> allowingPieces(
      ServerMethodDefinition<Q, R> method) {
    MethodDescriptor<Q, R> declared = method.getMethodDescriptor();
    if (!KVGrpc.SERVICE_NAME.equals(declared.getServiceName())) {
      return method;
    }
    return ServerMethodDefinition.create(
        declared.toBuilder().setType(MethodDescriptor.MethodType.SERVER_STREAMING).build(),
        method.getServerCallHandler());
  }

  private void poll() {
    backend.refreshTerm();
    gate.poll();
  }

  /** The bound address, with the actual port. */
  public HostPort address() {
    return listener.address();
  }

  /** The number of calls of each method so far. */
  public Map<String, LongSupplier> calls() {
    return gate.calls();
  }

  /** The number of failed calls so far, by gRPC code. */
  public Map<String, LongSupplier> failures() {
    return backend.statuses().counts();
  }

  /** The calls that wait for a lock or an election, or observe one. */
  public int waiting() {
    return locks.waiting();
  }

  public WatchFigures watches() {
    return watches.figures();
  }

  /** Refuses new calls, and waits briefly for running ones. */
  public void drain() {
    watches.close();
    listener.drain();
  }

  @Override
  public void close() {
    polling.cancel(false);
    watches.close();
    listener.close();
  }
}
