package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.AccessChanges.change;
import static dev.ordinal.server.testing.AccessChanges.grant;
import static dev.ordinal.server.testing.AccessChanges.member;
import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.nimbusds.jwt.PlainJWT;
import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.ChangeMembersRequest;
import dev.ordinal.proto.admin.v1.ListMembersRequest;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.admin.v1.ShowAccessRequest;
import dev.ordinal.proto.admin.v1.TransferLeadershipRequest;
import dev.ordinal.proto.store.v1.Alternative;
import dev.ordinal.proto.store.v1.ChangeRetentionRequest;
import dev.ordinal.proto.store.v1.CloseSessionRequest;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.DeleteRange;
import dev.ordinal.proto.store.v1.FindMomentRequest;
import dev.ordinal.proto.store.v1.Group;
import dev.ordinal.proto.store.v1.Guard;
import dev.ordinal.proto.store.v1.KeepAliveRequest;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseListRequest;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.LeaseTimeToLiveRequest;
import dev.ordinal.proto.store.v1.LeaseTraceRequest;
import dev.ordinal.proto.store.v1.ListHoldersRequest;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.QueryOutcomeRequest;
import dev.ordinal.proto.store.v1.Range;
import dev.ordinal.proto.store.v1.ReadKey;
import dev.ordinal.proto.store.v1.ReadRange;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.ShowRetentionRequest;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.proto.store.v1.Transaction;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Rights over real gRPC: a caller that lacks one is refused on every path. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessTest {
  /** Of the administrator; nobody else has a right to it. */
  private static final String SECRET = "secret/a";

  /** Leases that nobody owns, with which a key ends. */
  private static final long OLD_SECRET = 5;

  private static final long OLD_OWN = 6;

  private final TokenMint mint = new TokenMint("first");
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    change(cluster.channel(1), ChangeAccessRequest.newBuilder().addAdd(mint.rule()));
    leaseBeforeRights(OLD_SECRET, "secret/old");
    leaseBeforeRights(OLD_OWN, "own/old");
    change(
        cluster.channel(1),
        ChangeAccessRequest.newBuilder()
            .addAdd(grant("root", Right.ADMIN, ""))
            .addAdd(member("root", "admin"))
            .addAdd(grant("own", Right.WRITE, "own/"))
            .addAdd(grant("own", Right.SUBSCRIBE, "own/"))
            .addAdd(member("own", "ann"))
            .addAdd(AccessChanges.ENFORCED));
  }

  private void leaseBeforeRights(long lease, String key) {
    var _ =
        LeaseGrpc.newBlockingStub(cluster.channel(1))
            .grant(LeaseGrantRequest.newBuilder().setLease(lease).setTtlMillis(3_600_000).build());
    var _ =
        StoreGrpc.newBlockingStub(cluster.channel(1))
            .commit(commit(transaction(leased(key, lease))));
  }

  private static Operation leased(String key, long lease) {
    return Operation.newBuilder()
        .setKey(bytes(key))
        .setPut(Put.newBuilder().setValue(bytes("1")).setLease(lease))
        .build();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Channel as(String identity) {
    return mint.as(identity, cluster.channel(1));
  }

  /** For each method a request for what only the administrator may do. */
  private static Map<String, Message> requests() {
    Map<String, Message> requests = new TreeMap<>();
    var secret = transaction(put(SECRET, "1"));
    requests.put("Store/Commit", commit(secret));
    requests.put(
        "Store/CommitStream",
        CommitFrame.newBuilder()
            .addTransactions(TaggedTransaction.newBuilder().setTag(1).setTransaction(secret))
            .build());
    ReadRequest read = ReadRequest.newBuilder().addKeys(bytes(SECRET)).build();
    requests.put("Store/Read", read);
    requests.put(
        "Store/ReadStream",
        ReadRequest.newBuilder().setRange(Range.newBuilder().setStart(bytes("own/"))).build());
    requests.put(
        "Store/ListHolders", ListHoldersRequest.newBuilder().setPool(bytes("own/pool")).build());
    requests.put("Store/Subscribe", SubscribeRequest.getDefaultInstance());
    requests.put("Retention/Change", ChangeRetentionRequest.getDefaultInstance());
    requests.put("Lease/Trace", LeaseTraceRequest.newBuilder().addKeys(bytes(SECRET)).build());
    requests.put("Lease/List", LeaseListRequest.getDefaultInstance());
    requests.put("Admin/ListMembers", ListMembersRequest.getDefaultInstance());
    requests.put("Admin/ChangeMembers", ChangeMembersRequest.getDefaultInstance());
    requests.put("Admin/TransferLeadership", TransferLeadershipRequest.getDefaultInstance());
    requests.put(
        "Access/Change", ChangeAccessRequest.newBuilder().addRemove(member("root", "ann")).build());
    return requests;
  }

  /** For each other method a request that anybody with a right may make. */
  private static Map<String, Message> common() {
    Map<String, Message> requests = new TreeMap<>();
    requests.put("Store/OpenSession", OpenSessionRequest.getDefaultInstance());
    requests.put("Store/CloseSession", CloseSessionRequest.getDefaultInstance());
    requests.put("Store/QueryOutcome", QueryOutcomeRequest.getDefaultInstance());
    requests.put("Store/Status", StatusRequest.getDefaultInstance());
    requests.put("Store/FindMoment", FindMomentRequest.getDefaultInstance());
    requests.put("Lease/Grant", LeaseGrantRequest.getDefaultInstance());
    requests.put("Lease/Revoke", LeaseRevokeRequest.getDefaultInstance());
    requests.put("Lease/KeepAlive", KeepAliveRequest.getDefaultInstance());
    requests.put("Lease/TimeToLive", LeaseTimeToLiveRequest.getDefaultInstance());
    requests.put("Retention/Show", ShowRetentionRequest.getDefaultInstance());
    return requests;
  }

  @Test
  void everyMethodRefusesWhoLacksTheRight() {
    List<String> tried = new ArrayList<>();
    methods()
        .filter(method -> Demand.of(method.getFullMethodName()) != Demand.NOTHING)
        .forEach(method -> {
          String name = shortName(method);
          tried.add(name);
          Message secret = requests().get(name);
          Message request =
              Objects.requireNonNull(secret == null ? common().get(name) : secret, name);
          assertThat(refusal(method, cluster.channel(1), request))
              .as("%s by nobody", name)
              .contains("NO_IDENTITY");
          assertThat(refusal(method, as("stranger"), request))
              .as("%s by one without a right", name)
              .contains("DENIED");
          assertThat(refusal(method, as("ann"), request).contains("DENIED"))
              .as("%s by one with a right to something else", name)
              .isEqualTo(secret != null);
          assertThat(refusal(method, as("admin"), request))
              .as("%s by the administrator", name)
              .doesNotContain("DENIED", "NO_IDENTITY");
        });
    assertThat(tried).hasSizeGreaterThan(18);
  }

  private static String shortName(MethodDescriptor<?, ?> method) {
    String name = method.getFullMethodName();
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private static Stream<MethodDescriptor<?, ?>> methods() {
    return Stream.of(
            StoreGrpc.getServiceDescriptor(),
            LeaseGrpc.getServiceDescriptor(),
            RetentionGrpc.getServiceDescriptor(),
            AdminGrpc.getServiceDescriptor(),
            AccessGrpc.getServiceDescriptor())
        .map(ServiceDescriptor::getMethods)
        .flatMap(methods -> methods.stream());
  }

  /** The reason of the refusal; what the answer says if there is none. */
  @SuppressWarnings("unchecked")
  private static String refusal(MethodDescriptor<?, ?> method, Channel by, Message request) {
    CompletableFuture<String> told = new CompletableFuture<>();
    var call = by.newCall((MethodDescriptor<Message, Message>) method, CallOptions.DEFAULT);
    boolean commits = method.getFullMethodName().endsWith("/CommitStream");
    StreamObserver<Message> requests =
        ClientCalls.asyncBidiStreamingCall(
            call,
            new StreamObserver<>() {
              @Override
              public void onNext(Message reply) {
                if (!commits || reply.toString().contains("outcomes")) {
                  told.complete(reply.toString().replace("is refused", "DENIED"));
                }
              }

              @Override
              public void onError(Throwable cause) {
                told.complete(reason((StatusRuntimeException) cause));
              }

              @Override
              public void onCompleted() {
                told.complete("completed");
              }
            });
    requests.onNext(request);
    requests.onCompleted();
    String reason = told.join();
    call.cancel("heard enough", null);
    return reason.contains("has none") ? "NO_IDENTITY" : reason;
  }

  /** A call that was cancelled has none. */
  private static String reason(StatusRuntimeException error) {
    return error.getStatus().getCode() == Status.Code.CANCELLED
        ? "cancelled"
        : Requests.reason(error);
  }

  @Test
  void everyPlaceOfATransactionIsJudged() {
    ByteString secret = bytes(SECRET);
    Guard guard = Guard.newBuilder().setKey(secret).setExists(true).build();
    Operation own = put("own/a", "1");
    Alternative fine = Alternative.newBuilder().addOperations(own).build();
    long at = change(as("admin"), ChangeAccessRequest.newBuilder().addAdd(member("own", "zoe")));
    List<Transaction> transactions =
        List.of(
            read(at, Group.newBuilder().addReadKeys(ReadKey.newBuilder().setKey(secret)), fine),
            read(
                at,
                Group.newBuilder().addReadRanges(ReadRange.newBuilder().setStart(bytes("own/"))),
                fine),
            groups(Group.newBuilder().addGuards(guard).addAlternatives(fine)),
            groups(
                Group.newBuilder().addAlternatives(fine),
                Group.newBuilder()
                    .addAlternatives(fine)
                    .addAlternatives(fine.toBuilder().addGuards(guard))),
            groups(
                Group.newBuilder()
                    .addAlternatives(fine)
                    .addAlternatives(fine.toBuilder().addOperations(put(SECRET, "1")))),
            transaction(
                    Operation.newBuilder()
                        .setKey(bytes("own/"))
                        .setDeleteRange(DeleteRange.newBuilder().setEnd(bytes("own1")))
                        .build())
                .build());
    for (Transaction transaction : transactions) {
      CommitRequest request = CommitRequest.newBuilder().setTransaction(transaction).build();
      assertThat(refusal(StoreGrpc.getCommitMethod(), as("ann"), request))
          .as(transaction::toString)
          .isEqualTo("DENIED");
      CommitFrame frame =
          CommitFrame.newBuilder()
              .addTransactions(TaggedTransaction.newBuilder().setTag(1).setTransaction(transaction))
              .build();
      assertThat(refusal(StoreGrpc.getCommitStreamMethod(), as("ann"), frame)).contains("DENIED");
    }
    assertThat(refusal(StoreGrpc.getCommitMethod(), as("ann"), commit(transaction(own))))
        .contains("committed");
  }

  private Transaction read(long at, Group.Builder group, Alternative alternative) {
    return Transaction.newBuilder()
        .setHistory(cluster.server(1).replica().journal().head().history())
        .setReadOrder(at)
        .addGroups(group.addAlternatives(alternative))
        .build();
  }

  private static Transaction groups(Group.Builder... groups) {
    Transaction.Builder transaction = Transaction.newBuilder();
    Arrays.asList(groups).forEach(transaction::addGroups);
    return transaction.build();
  }

  @Test
  void leasesAndSessionsAreForThoseWhoMadeThem() {
    change(as("admin"), ChangeAccessRequest.newBuilder().addAdd(member("own", "zoe")));
    LeaseGrantRequest grant =
        LeaseGrantRequest.newBuilder().setLease(77).setTtlMillis(60_000).build();
    var _ = LeaseGrpc.newBlockingStub(as("ann")).grant(grant);
    var _ = LeaseGrpc.newBlockingStub(as("ann")).grant(grant);
    long session =
        StoreGrpc.newBlockingStub(as("ann"))
            .openSession(
                OpenSessionRequest.newBuilder()
                    .setSession(OpenSession.newBuilder().setTtlMillis(60_000).setName("a"))
                    .build())
            .getSession();
    var leased = transaction(leased("own/l", 77));
    Map<MethodDescriptor<?, ?>, Message> requests = new LinkedHashMap<>();
    requests.put(LeaseGrpc.getGrantMethod(), grant);
    requests.put(
        LeaseGrpc.getTimeToLiveMethod(),
        LeaseTimeToLiveRequest.newBuilder().setLease(77).setKeys(true).build());
    requests.put(
        LeaseGrpc.getKeepAliveMethod(), KeepAliveRequest.newBuilder().addLeases(77).build());
    requests.put(StoreGrpc.getCommitMethod(), commit(leased));
    requests.put(
        StoreGrpc.getQueryOutcomeMethod(),
        QueryOutcomeRequest.newBuilder().setSession(session).setSequence(1).build());
    requests.put(
        StoreGrpc.getCommitStreamMethod(),
        CommitFrame.newBuilder()
            .addTransactions(
                TaggedTransaction.newBuilder()
                    .setTag(1)
                    .setTransaction(
                        transaction(put("own/s", "1")).setSession(session).setSequence(1)))
            .build());
    requests.put(
        StoreGrpc.getCloseSessionMethod(),
        CloseSessionRequest.newBuilder().setSession(session).build());
    requests.put(LeaseGrpc.getRevokeMethod(), LeaseRevokeRequest.newBuilder().setLease(77).build());
    requests.forEach((method, request) ->
        assertThat(refusal(method, as("zoe"), request))
            .as(method.getFullMethodName())
            .contains("DENIED"));
    requests.forEach((method, request) ->
        assertThat(refusal(method, as("ann"), request))
            .as(method.getFullMethodName())
            .doesNotContain("DENIED"));
  }

  @Test
  void aLeaseFromBeforeRightsIsForWhoMayWriteWhatEndsWithIt() {
    LeaseTimeToLiveRequest.Builder poll = LeaseTimeToLiveRequest.newBuilder().setKeys(true);
    var lookAt = LeaseGrpc.getTimeToLiveMethod();
    assertThat(refusal(lookAt, as("ann"), poll.setLease(OLD_SECRET).build())).isEqualTo("DENIED");
    assertThat(refusal(lookAt, as("ann"), poll.setLease(OLD_OWN).build())).contains("own/old");
    LeaseRevokeRequest.Builder revoke = LeaseRevokeRequest.newBuilder();
    var end = LeaseGrpc.getRevokeMethod();
    assertThat(refusal(end, as("ann"), revoke.setLease(OLD_SECRET).build())).isEqualTo("DENIED");
    assertThat(refusal(end, as("ann"), revoke.setLease(OLD_OWN).build())).contains("order");
  }

  @Test
  void nobodyWritesInASessionThatSomebodyElseIsAboutToOpen() {
    long next = cluster.server(1).replica().journal().head().sessionsOpened() + 1;
    var early = transaction(put("own/s", "1")).setSession(next).setSequence(1);
    CloseSessionRequest close = CloseSessionRequest.newBuilder().setSession(next).build();
    assertThat(refusal(StoreGrpc.getCommitMethod(), as("ann"), commit(early)))
        .isEqualTo("OVERLOADED");
    assertThat(refusal(StoreGrpc.getCloseSessionMethod(), as("ann"), close))
        .isEqualTo("OVERLOADED");
  }

  @Test
  void theLastAdministratorStays() {
    StatusRuntimeException refused =
        catchThrowableOfType(
            StatusRuntimeException.class,
            () ->
                change(
                    as("admin"),
                    ChangeAccessRequest.newBuilder().addRemove(member("root", "admin"))));
    assertThat(Requests.reason(refused)).isEqualTo("NO_ADMINISTRATOR");
  }

  @Test
  void whoAdministersAPrefixGivesRightsToItAndToNothingElse() {
    change(
        as("admin"),
        ChangeAccessRequest.newBuilder()
            .addAdd(grant("lead", Right.ADMIN, "team/"))
            .addAdd(member("lead", "lea")));
    change(as("lea"), ChangeAccessRequest.newBuilder().addAdd(grant("own", Right.READ, "team/a")));
    for (AccessRule other : List.of(grant("own", Right.READ, "te"), member("root", "lea"))) {
      assertThat(
              refusal(
                  AccessGrpc.getChangeMethod(),
                  as("lea"),
                  ChangeAccessRequest.newBuilder().addAdd(other).build()))
          .isEqualTo("DENIED");
    }
    assertThat(
            AccessGrpc.newBlockingStub(as("lea"))
                .show(ShowAccessRequest.getDefaultInstance())
                .getRulesList())
        .as("what it is told of the rules")
        .contains(
            AccessChanges.ENFORCED,
            grant("lead", Right.ADMIN, "team/"),
            member("lead", "lea"),
            grant("own", Right.READ, "team/a"),
            member("own", "ann"))
        .doesNotContain(mint.rule());
  }

  @Test
  void aTokenCountsWhileItsKeyDoesAndItsTimeIsNotOver() {
    TokenMint next = new TokenMint("next");
    Channel open = cluster.channel(1);
    StatusRequest status = StatusRequest.getDefaultInstance();
    var method = StoreGrpc.getStatusMethod();
    assertThat(refusal(method, next.as("admin", open), status)).isEqualTo("BAD_TOKEN");
    change(as("admin"), ChangeAccessRequest.newBuilder().addAdd(next.rule()));
    assertThat(refusal(method, next.as("admin", open), status)).contains("node: 1");
    assertThat(refusal(method, as("admin"), status)).as("the one before").contains("node: 1");
    change(as("admin"), ChangeAccessRequest.newBuilder().addRemove(next.rule()));
    assertThat(refusal(method, next.as("admin", open), status)).isEqualTo("BAD_TOKEN");

    Duration hour = Duration.ofHours(1);
    String old = mint.token(TokenMint.claims("admin", hour.negated()));
    assertThat(refusal(method, TokenMint.with(old, open), status)).isEqualTo("EXPIRED");
    for (String bad :
        List.of(
            "nonsense",
            "bnVsbA.e30.e30",
            new TokenMint("first").token(TokenMint.claims("admin", hour)),
            mint.tokenOfPublicKey(TokenMint.claims("admin", hour)),
            new PlainJWT(TokenMint.claims("admin", hour).build()).serialize(),
            mint.token(TokenMint.claims("admin", hour).expirationTime(null)),
            mint.token(TokenMint.claims("admin", hour).audience("another")),
            mint.token(TokenMint.claims("*", hour)),
            mint.token(TokenMint.claims("a\nb", hour)))) {
      assertThat(refusal(method, TokenMint.with(bad, open), status)).isEqualTo("BAD_TOKEN");
    }
  }

  @Test
  void refusalsAndChangesLeaveAnAuditLine() {
    Queue<String> lines = new ConcurrentLinkedQueue<>();
    AppenderBase<ILoggingEvent> reader =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent line) {
            lines.add(line.getMessage() + line.getKeyValuePairs());
          }
        };
    reader.start();
    Logger audit = (Logger) LoggerFactory.getLogger("ordinal.audit");
    audit.setLevel(Level.INFO);
    audit.addAppender(reader);
    try {
      CommitRequest secret = commit(transaction(put(SECRET, "1")));
      var _ = refusal(StoreGrpc.getCommitMethod(), as("ann"), secret);
      var _ =
          refusal(
              StoreGrpc.getCommitMethod(), TokenMint.with("nonsense", cluster.channel(1)), secret);
      change(as("admin"), ChangeAccessRequest.newBuilder().addAdd(member("own", "audrey")));
    } finally {
      audit.detachAppender(reader);
      audit.setLevel(null);
    }
    assertThat(lines)
        .anyMatch(line -> line.matches("refused.*ann.*Store/Commit.*may not write secret/a.*"))
        .anyMatch(line -> line.matches("refused.*Store/Commit.*invalid token.*"))
        .anyMatch(line -> line.matches("asked for a change.*admin.*Access/Change.*audrey.*"));
  }
}
