package dev.ordinal.server.rpc;

import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.replica.StoreReplica;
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

/** The services for clients: which method goes where. */
public final class ClientServices {
  private final StoreReplica replica;
  private final ReplicaFacts facts;
  private final Authorizer access;
  private final Means means;
  private final Leaders leaders;
  private final QuotaCheck quota;
  private final Exchange.Backend backend;

  /**
   * The threads that answer.
   *
   * @param timer for reads that wait
   * @param failStop ends the process: the first storage error is the last
   */
  public record Means(
      ReadPool pool,
      FeedThread feed,
      ScheduledExecutorService timer,
      Consumer<RuntimeException> failStop) {}

  public ClientServices(StoreReplica replica, ReplicaFacts facts, Authorizer access, Means means) {
    this.replica = replica;
    this.facts = facts;
    this.access = access;
    this.means = means;
    this.leaders = new Leaders(facts.peers()::address);
    this.quota = new QuotaCheck(replica, facts.gate());
    ReadCoordinator reads = new ReadCoordinator(replica, leaders, means.timer);
    Replies replies = new Replies(means.failStop);
    this.backend = new Exchange.Backend(replica, access, leaders, reads, means.pool, replies);
  }

  public List<ServerServiceDefinition> all() {
    LeaseService leases = new LeaseService(replica.journal(), access);
    RetentionService retention =
        new RetentionService(replica.journal(), facts.node(), access::heldUpBy);
    AdminService admin = new AdminService(replica, facts, leaders);
    AccessService rules = new AccessService(access);
    return List.of(
        store(),
        service(
            LeaseGrpc.getServiceDescriptor(),
            route(LeaseGrpc.getGrantMethod(), leases::grant),
            route(LeaseGrpc.getRevokeMethod(), leases::revoke),
            route(LeaseGrpc.getTimeToLiveMethod(), leases::timeToLive),
            route(LeaseGrpc.getListMethod(), (_, call) -> leases.list(call)),
            stream(LeaseGrpc.getKeepAliveMethod(), new KeepAlives(replica, leaders, access)::open)),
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

  private ServerServiceDefinition store() {
    Pages pages = new Pages(replica.journal());
    Reads reads = new Reads(backend.reads(), pages, new KeyTurns(replica, means.timer));
    SessionCalls sessions = new SessionCalls(replica.journal(), access);
    Subscriptions subscriptions =
        new Subscriptions(replica, backend.reads(), means.pool, means.feed, backend.replies());
    return service(
        StoreGrpc.getServiceDescriptor(),
        single(
            inBytes(StoreGrpc.getCommitMethod()), new CommitUnary(replica, leaders, access, quota)),
        stream(inBytes(StoreGrpc.getCommitStreamMethod()), replies -> commitStream(pages, replies)),
        single(StoreGrpc.getSubscribeMethod(), subscriptions::subscribe),
        route(StoreGrpc.getReadMethod(), reads::read),
        route(StoreGrpc.getReadStreamMethod(), reads::readStream),
        route(StoreGrpc.getOpenSessionMethod(), sessions::open),
        route(StoreGrpc.getCloseSessionMethod(), sessions::close),
        route(StoreGrpc.getQueryOutcomeMethod(), sessions::query),
        route(StoreGrpc.getStatusMethod(), new StatusCalls(replica, facts, leaders)::status));
  }

  private CommitConnection commitStream(Pages pages, StreamObserver<CommitReplyFrame> replies) {
    var door =
        new CommitConnection.Door(leaders, access, quota, facts.config().door().streamCredit());
    var connection = new CommitConnection(replica, door, new PresentRows(pages), replies);
    connection.open();
    return connection;
  }

  /** So that a transaction is never encoded again on its way into the log. */
  private static <R> MethodDescriptor<byte[], R> inBytes(MethodDescriptor<?, R> method) {
    return method.toBuilder(new BytesMarshaller(), method.getResponseMarshaller()).build();
  }

  private <Q, R> ServerMethodDefinition<Q, R> route(
      MethodDescriptor<Q, R> method, BiConsumer<Q, Exchange<R>> handler) {
    return single(
        method,
        (request, reply) -> {
          Exchange<R> call = new Exchange<>(backend, reply);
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
