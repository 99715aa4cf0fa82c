package dev.ordinal.chaos.limits;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.ordinal.proto.store.v1.Allocate;
import dev.ordinal.proto.store.v1.Alternative;
import dev.ordinal.proto.store.v1.Branch;
import dev.ordinal.proto.store.v1.ChangeRetentionRequest;
import dev.ordinal.proto.store.v1.Claim;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.Demand;
import dev.ordinal.proto.store.v1.Group;
import dev.ordinal.proto.store.v1.KeepAliveRequest;
import dev.ordinal.proto.store.v1.Label;
import dev.ordinal.proto.store.v1.LabelPool;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.PlaceHold;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.RetentionChange;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.Step;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.proto.store.v1.Transaction;
import io.grpc.MethodDescriptor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A limit on what one request may hold, and how to pass it.
 *
 * @param what as {@code LimitExceeded} names it
 * @param request encodes one with this many
 * @param far the most that is tried
 */
record Limit(
    String what,
    int allowed,
    MethodDescriptor<?, ? extends Message> method,
    IntFunction<byte[]> request,
    int far) {
  private static final int MILLIONS = 8_000_000;
  private static final int MIB = 1 << 20;

  static List<Limit> all() {
    return List.of(
        ofCommit("transaction bytes", 4 * MIB, Limit::value, 40 * MIB),
        ofCommit("key bytes", 4_096, n -> operation(key(n)), 3 * MIB),
        ofCommit("value bytes", 3 * MIB / 2, Limit::value, 10 * MIB),
        ofCommit("steps", 4_096, n -> empty(Transaction.STEPS_FIELD_NUMBER, n), MILLIONS),
        ofCommit(
            "conditions", 4_096, n -> branch(empty(Branch.CONDITIONS_FIELD_NUMBER, n)), MILLIONS),
        ofCommit("nested branches", 32, Limit::nested, 45),
        ofCommit("groups", 1_024, n -> empty(Transaction.GROUPS_FIELD_NUMBER, n), MILLIONS),
        ofCommit("read keys", 4_096, n -> group(empty(Group.READ_KEYS_FIELD_NUMBER, n)), MILLIONS),
        ofCommit("ranges", 1_024, n -> group(empty(Group.READ_RANGES_FIELD_NUMBER, n)), MILLIONS),
        ofCommit("guards", 4_096, n -> group(empty(Group.GUARDS_FIELD_NUMBER, n)), MILLIONS),
        ofCommit(
            "alternatives", 4_096, n -> group(empty(Group.ALTERNATIVES_FIELD_NUMBER, n)), MILLIONS),
        ofCommit(
            "operations",
            4_096,
            n -> alternative(empty(Alternative.OPERATIONS_FIELD_NUMBER, n)),
            MILLIONS),
        ofCommit("leases that claim", 64, Limit::claims, 4_096),
        ofCommit(
            "demands", 16_384, n -> allocate(empty(Allocate.DEMANDS_FIELD_NUMBER, n)), MILLIONS),
        ofCommit("allocations of one row", 32, n -> demands(n, 1), 16_384),
        ofCommit("candidates", 16_384, n -> demands(1, n), MILLIONS),
        ofCommit("bytes of the key and the capacity of a pool", 2_048, Limit::pool, 3 * MIB),
        ofCommit("labels of pools", 65_536, Limit::poolLabels, MILLIONS),
        ofCommit("labels", 16, Limit::labels, MILLIONS),
        ofCommit("label bytes", 1_024, Limit::label, 3 * MIB),
        new Limit("session name bytes", 128, StoreGrpc.getOpenSessionMethod(), Limit::session, MIB),
        new Limit("hold name bytes", 128, RetentionGrpc.getChangeMethod(), Limit::hold, MIB),
        new Limit("kept alive", 4_096, LeaseGrpc.getKeepAliveMethod(), Limit::kept, MILLIONS),
        new Limit(
            "keys of a read",
            4_096,
            StoreGrpc.getReadMethod(),
            n -> empty(ReadRequest.KEYS_FIELD_NUMBER, n),
            MILLIONS),
        new Limit(
            "prefixes of a subscription",
            256,
            StoreGrpc.getSubscribeMethod(),
            n -> empty(SubscribeRequest.PREFIXES_FIELD_NUMBER, n),
            MILLIONS),
        ofCommit("request bytes", 16 * MIB, Limit::value, 160 * MIB),
        new Limit(
            "request bytes",
            16 * MIB,
            StoreGrpc.getCommitStreamMethod(),
            n -> Wire.field(CommitFrame.TRANSACTIONS_FIELD_NUMBER, new byte[n]),
            17 * MIB),
        new Limit(
            "transactions of a frame",
            2_048,
            StoreGrpc.getCommitStreamMethod(),
            n -> empty(CommitFrame.TRANSACTIONS_FIELD_NUMBER, n),
            MILLIONS));
  }

  /** A commit that passes no limit, of a transaction with this many values of 1 MiB. */
  static byte[] commit(String key, int values) {
    Alternative.Builder puts = Alternative.newBuilder();
    ByteString value = ByteString.copyFrom(new byte[MIB]);
    for (int i = 0; i < values; i++) {
      puts.addOperationsBuilder()
          .setKey(ByteString.copyFromUtf8(key + i))
          .setPut(Put.newBuilder().setValue(value));
    }
    return Wire.field(
        CommitRequest.TRANSACTION_FIELD_NUMBER, alternative(puts.build().toByteArray()));
  }

  /** 480 transactions, each with as many guards as it may have. */
  static byte[] frameOfGuards() {
    Group.Builder group = Group.newBuilder();
    for (int i = 0; i < 4_096; i++) {
      ByteString key = ByteString.copyFrom(new byte[] {(byte) (1 + i / 64), (byte) (i % 64)});
      group.addGuardsBuilder().setKey(key).setExists(false);
    }
    group
        .addAlternativesBuilder()
        .addOperationsBuilder()
        .setKey(ByteString.copyFromUtf8("guarded"))
        .setPut(Put.getDefaultInstance());
    byte[] transaction = Transaction.newBuilder().addGroups(group).build().toByteArray();
    return Wire.repeated(
        CommitFrame.TRANSACTIONS_FIELD_NUMBER,
        Wire.field(TaggedTransaction.TRANSACTION_FIELD_NUMBER, transaction),
        480);
  }

  private static Limit ofCommit(
      String what, int allowed, IntFunction<byte[]> transaction, int far) {
    return new Limit(
        what,
        allowed,
        StoreGrpc.getCommitMethod(),
        n -> Wire.field(CommitRequest.TRANSACTION_FIELD_NUMBER, transaction.apply(n)),
        far);
  }

  private static byte[] empty(int field, int times) {
    return Wire.repeated(field, Wire.EMPTY, times);
  }

  /** Fields of a transaction, as all below. */
  private static byte[] group(byte[] fields) {
    return Wire.field(Transaction.GROUPS_FIELD_NUMBER, fields);
  }

  private static byte[] alternative(byte[] fields) {
    return group(Wire.field(Group.ALTERNATIVES_FIELD_NUMBER, fields));
  }

  private static byte[] operation(byte[] fields) {
    return alternative(Wire.field(Alternative.OPERATIONS_FIELD_NUMBER, fields));
  }

  private static byte[] branch(byte[] fields) {
    return Wire.field(Transaction.STEPS_FIELD_NUMBER, Wire.field(Step.BRANCH_FIELD_NUMBER, fields));
  }

  private static byte[] nested(int depth) {
    Branch outer = Branch.getDefaultInstance();
    for (int i = 1; i < depth; i++) {
      outer = Branch.newBuilder().addThen(Step.newBuilder().setBranch(outer)).build();
    }
    return branch(outer.toByteArray());
  }

  private static byte[] key(int bytes) {
    return Wire.together(
        Wire.field(Operation.KEY_FIELD_NUMBER, new byte[bytes]),
        Wire.field(Operation.PUT_FIELD_NUMBER, Wire.EMPTY));
  }

  private static byte[] value(int bytes) {
    byte[] put = Wire.field(Put.VALUE_FIELD_NUMBER, new byte[bytes]);
    return operation(
        Wire.together(
            Wire.field(Operation.KEY_FIELD_NUMBER, new byte[1]),
            Wire.field(Operation.PUT_FIELD_NUMBER, put)));
  }

  private static byte[] claims(int leases) {
    Alternative.Builder claims = Alternative.newBuilder();
    for (int lease = 1; lease <= leases; lease++) {
      claims
          .addOperationsBuilder()
          .setKey(ByteString.copyFromUtf8("counter"))
          .setClaim(Claim.newBuilder().setDelta(1).setLease(lease));
    }
    return alternative(claims.build().toByteArray());
  }

  private static byte[] allocate(byte[] demands) {
    byte[] fields = Wire.together(Wire.field(Allocate.PUT_FIELD_NUMBER, Wire.EMPTY), demands);
    return operation(
        Wire.together(
            Wire.field(Operation.KEY_FIELD_NUMBER, text(1)),
            Wire.field(Operation.ALLOCATE_FIELD_NUMBER, fields)));
  }

  private static byte[] demands(int count, int candidates) {
    byte[] demand = Wire.repeated(Demand.POOLS_FIELD_NUMBER, text(1), candidates);
    return allocate(Wire.repeated(Allocate.DEMANDS_FIELD_NUMBER, demand, count));
  }

  private static byte[] pool(int keyBytes) {
    return operation(
        Wire.together(
            Wire.field(Operation.KEY_FIELD_NUMBER, text(keyBytes)),
            Wire.field(Operation.CREATE_POOL_FIELD_NUMBER, Wire.EMPTY)));
  }

  private static byte[] poolLabels(int n) {
    return operation(
        Wire.together(
            Wire.field(Operation.KEY_FIELD_NUMBER, text(1)),
            Wire.field(
                Operation.LABEL_POOL_FIELD_NUMBER, empty(LabelPool.LABELS_FIELD_NUMBER, n))));
  }

  private static byte[] labels(int n) {
    return Wire.together(operation(key(1)), empty(Transaction.LABELS_FIELD_NUMBER, n));
  }

  private static byte[] label(int bytes) {
    return Wire.together(
        operation(key(1)),
        Wire.field(
            Transaction.LABELS_FIELD_NUMBER, Wire.field(Label.NAME_FIELD_NUMBER, text(bytes))));
  }

  private static byte[] session(int nameBytes) {
    OpenSession session = OpenSession.newBuilder().setTtlMillis(1_000).build();
    return Wire.field(
        OpenSessionRequest.SESSION_FIELD_NUMBER,
        Wire.together(
            session.toByteArray(), Wire.field(OpenSession.NAME_FIELD_NUMBER, text(nameBytes))));
  }

  private static byte[] hold(int nameBytes) {
    return Wire.field(
        ChangeRetentionRequest.CHANGE_FIELD_NUMBER,
        Wire.field(
            RetentionChange.PLACE_HOLD_FIELD_NUMBER,
            Wire.field(PlaceHold.NAME_FIELD_NUMBER, text(nameBytes))));
  }

  /** Numbers lie one behind the other, each a byte long. */
  private static byte[] kept(int leases) {
    return Wire.field(KeepAliveRequest.LEASES_FIELD_NUMBER, text(leases));
  }

  private static byte[] text(int bytes) {
    return "n".repeat(bytes).getBytes(StandardCharsets.US_ASCII);
  }
}
