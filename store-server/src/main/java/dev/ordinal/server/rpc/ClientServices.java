package dev.ordinal.server.rpc;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.state.HeapUse;
import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.PlacerGrpc;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.memory.Ledger;
import dev.ordinal.server.read.HotKeyQueue;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.rpc.admin.AdminService;
import dev.ordinal.server.rpc.admin.RetentionService;
import dev.ordinal.server.rpc.admin.StatusCalls;
import dev.ordinal.server.rpc.auth.AccessService;
import dev.ordinal.server.rpc.backup.BackupService;
import dev.ordinal.server.rpc.call.ReadPool;
import dev.ordinal.server.rpc.call.Replies;
import dev.ordinal.server.rpc.call.RpcCall;
import dev.ordinal.server.rpc.commit.ConflictRows;
import dev.ordinal.server.rpc.commit.StreamedCommits;
import dev.ordinal.server.rpc.commit.UnaryCommit;
import dev.ordinal.server.rpc.lease.KeepAliveCall;
import dev.ordinal.server.rpc.lease.LeaseService;
import dev.ordinal.server.rpc.lease.SessionCalls;
import dev.ordinal.server.rpc.lease.TraceCalls;
import dev.ordinal.server.rpc.place.PlacerHost;
import dev.ordinal.server.rpc.read.HolderCalls;
import dev.ordinal.server.rpc.read.MomentCalls;
import dev.ordinal.server.rpc.read.PageReader;
import dev.ordinal.server.rpc.read.ReadCalls;
import dev.ordinal.server.rpc.subscribe.FeedThread;
import dev.ordinal.server.rpc.subscribe.SubscribeCalls;
import dev.ordinal.server.status.ReplicaFacts;
import dev.ordinal.server.wire.BytesMarshaller;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Routes each gRPC method for clients to its handler. */
public final class ClientServices {
  private final StoreReplica replica;
  private final ReplicaFacts facts;
  private final Authorizer access;
  private final Threads threads;
  private final LeaderHints leaders;
  private final StoreApi store;
  private final CommitPipeline commits;
  private final RpcCall.Backend backend;
  private final PlacerHost placer;

  /**
   * The threads that the services use.
   *
   * @param timer times out waiting reads
   * @param connections the memory of the clients' connections
   * @param failStop stops the process at the first storage error
   */
  public record Threads(
      ReadPool pool,
      FeedThread feed,
      ScheduledExecutorService timer,
      Ledger connections,
      Consumer<RuntimeException> failStop) {}

  public ClientServices(
      StoreApi store,
      CommitPipeline commits,
      StoreReplica replica,
      ReplicaFacts facts,
      Authorizer access,
      Threads threads) {
    this.replica = replica;
    this.facts = facts;
    this.access = access;
    this.threads = threads;
    this.leaders = new LeaderHints(facts.peers()::address);
    this.store = store;
    this.commits = commits;
    Replies replies = new Replies(threads.failStop);
    this.backend = new RpcCall.Backend(store, access, leaders, threads.pool, replies);
    this.placer = new PlacerHost(backend, replica, placerBytes(replica.journal(), facts, threads));
  }

  /** The placer yields to the others: replicated state cannot, and connections would be closed. */
  private static LongSupplier placerBytes(Journal journal, ReplicaFacts facts, Threads threads) {
    ServerConfig config = facts.config();
    long reserved =
        config.memory().bufferBytes(config.clientThreads())
            + config.consensus().queue().bytesMax()
            + journal.head().horizon().limits().bytesMax();
    return () -> {
      HeapUse state = journal.heapUse();
      long stateBytes = state.leaseBytes() + state.sessionBytes() + state.poolCacheBytes();
      long clientBytes = threads.connections.heapBytes() + threads.feed.pools().bytes();
      return config.memory().placerBytes(reserved + stateBytes + clientBytes);
    };
  }

  /** It has a thread, so its owner must close it. */
  public PlacerHost placer() {
    return placer;
  }

  public List<ServerServiceDefinition> all() {
    LeaseService leases = new LeaseService(replica.journal(), access);
    RetentionService retention = new RetentionService(replica.journal(), facts.node());
    AdminService admin = new AdminService(replica, commits, facts, leaders);
    AccessService rules = new AccessService(replica.journal(), access);
    return List.of(
        storeService(),
        service(
            PlacerGrpc.getServiceDescriptor(),
            stream(inBytes(PlacerGrpc.getPlaceMethod()), placer::open),
            route(PlacerGrpc.getListWaitingMethod(), placer::list)),
        new BackupService(backend, facts.folder(), threads.timer).bindService(),
        service(
            LeaseGrpc.getServiceDescriptor(),
            route(LeaseGrpc.getGrantMethod(), leases::grant),
            route(LeaseGrpc.getRevokeMethod(), leases::revoke),
            route(LeaseGrpc.getTimeToLiveMethod(), leases::timeToLive),
            route(LeaseGrpc.getTraceMethod(), new TraceCalls(replica.journal())::trace),
            route(LeaseGrpc.getListMethod(), (_, call) -> leases.list(call)),
            stream(
                LeaseGrpc.getKeepAliveMethod(),
                replies -> new KeepAliveCall(store, leaders, access, replies))),
        service(
            RetentionGrpc.getServiceDescriptor(),
            route(RetentionGrpc.getShowMethod(), (_, call) -> call.answer(retention.present())),
            route(RetentionGrpc.getChangeMethod(), retention::change)),
        service(
            AdminGrpc.getServiceDescriptor(),
            route(AdminGrpc.getListMembersMethod(), (_, call) -> call.answer(admin.members())),
            route(AdminGrpc.getChangeMembersMethod(), admin::changeMembers),
            route(AdminGrpc.getTransferLeadershipMethod(), admin::transferLeadership)),
        service(
            AccessGrpc.getServiceDescriptor(),
            route(AccessGrpc.getShowMethod(), (_, call) -> rules.show(call)),
            route(AccessGrpc.getChangeMethod(), rules::change)));
  }

  private ServerServiceDefinition storeService() {
    PageReader pages = new PageReader(store);
    var streams =
        new StreamedCommits.Shared(
            store,
            leaders,
            access,
            new ConflictRows(pages),
            replica.counts(),
            facts.config().clientLimits().streamCredit());
    ReadCalls reads = new ReadCalls(store, pages, new HotKeyQueue(replica, threads.timer));
    SessionCalls sessions = new SessionCalls(replica.journal(), access);
    SubscribeCalls subscriptions =
        new SubscribeCalls(store, access, threads.pool, threads.feed, backend.replies());
    return service(
        StoreGrpc.getServiceDescriptor(),
        single(
            inBytes(StoreGrpc.getCommitMethod()),
            new UnaryCommit(store, leaders, access, replica.counts())),
        stream(
            inBytes(StoreGrpc.getCommitStreamMethod()), replies -> commitStream(streams, replies)),
        single(StoreGrpc.getSubscribeMethod(), subscriptions::subscribe),
        route(StoreGrpc.getReadMethod(), reads::read),
        route(StoreGrpc.getReadStreamMethod(), reads::readStream),
        route(StoreGrpc.getListHoldersMethod(), new HolderCalls(pages)::list),
        route(StoreGrpc.getFindMomentMethod(), new MomentCalls(replica.journal())::find),
        route(StoreGrpc.getOpenSessionMethod(), sessions::open),
        route(StoreGrpc.getCloseSessionMethod(), sessions::close),
        route(StoreGrpc.getQueryOutcomeMethod(), sessions::query),
        route(
            StoreGrpc.getStatusMethod(), new StatusCalls(store, replica, facts, leaders)::status));
  }

  private static StreamedCommits commitStream(
      StreamedCommits.Shared shared, StreamObserver<CommitReplyFrame> replies) {
    var connection = new StreamedCommits(shared, replies);
    connection.open();
    return connection;
  }

  /**
   * Receives the request unparsed, so that a transaction enters the log without being encoded
   * again.
   */
  private static <R> MethodDescriptor<byte[], R> inBytes(MethodDescriptor<?, R> method) {
    return method.toBuilder(new BytesMarshaller(), method.getResponseMarshaller()).build();
  }

  private <Q, R> ServerMethodDefinition<Q, R> route(
      MethodDescriptor<Q, R> method, BiConsumer<Q, RpcCall<R>> handler) {
    return single(
        method,
        (request, reply) -> {
          RpcCall<R> call = new RpcCall<>(backend, reply);
          call.run(() -> handler.accept(request, call));
        });
  }

  /** A method with one request. */
  private static <Q, R> ServerMethodDefinition<Q, R> single(
      MethodDescriptor<Q, R> method, ServerCalls.UnaryMethod<Q, R> handler) {
    return ServerMethodDefinition.create(
        method,
        method.getType().serverSendsOneMessage()
            ? ServerCalls.asyncUnaryCall(handler)
            : ServerCalls.asyncServerStreamingCall(handler::invoke));
  }

  private static <Q, R> ServerMethodDefinition<Q, R> stream(
      MethodDescriptor<Q, R> method, ServerCalls.BidiStreamingMethod<Q, R> handler) {
    return ServerMethodDefinition.create(method, ServerCalls.asyncBidiStreamingCall(handler));
  }

  private static ServerServiceDefinition service(
      ServiceDescriptor generated, ServerMethodDefinition<?, ?>... methods) {
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(generated.getName())
            .setSchemaDescriptor(generated.getSchemaDescriptor());
    List.of(methods).forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
    List.of(methods).forEach(service::addMethod);
    return service.build();
  }
}
