package dev.ordinal.server.etcd.service;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import dev.ordinal.journal.feed.SnapshotPin;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.etcd.CampaignRequest;
import dev.ordinal.proto.etcd.CampaignResponse;
import dev.ordinal.proto.etcd.ElectionGrpc;
import dev.ordinal.proto.etcd.LeaderKey;
import dev.ordinal.proto.etcd.LeaderRequest;
import dev.ordinal.proto.etcd.LeaderResponse;
import dev.ordinal.proto.etcd.LockGrpc;
import dev.ordinal.proto.etcd.LockRequest;
import dev.ordinal.proto.etcd.LockResponse;
import dev.ordinal.proto.etcd.ProclaimRequest;
import dev.ordinal.proto.etcd.ProclaimResponse;
import dev.ordinal.proto.etcd.ResignRequest;
import dev.ordinal.proto.etcd.ResignResponse;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.proto.etcd.UnlockRequest;
import dev.ordinal.proto.etcd.UnlockResponse;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdCall;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.kv.KvOp;
import dev.ordinal.server.etcd.kv.KvResult;
import dev.ordinal.server.etcd.kv.RangeOptions;
import dev.ordinal.server.etcd.kv.Revisions;
import dev.ordinal.server.etcd.kv.RowSource;
import dev.ordinal.server.forward.WriteCallback;
import io.grpc.ServerMethodDefinition;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The services {@code Lock} and {@code Election}. Each contender has a key {@code NAME/LEASE}, and
 * the oldest key wins. etcd's client libraries use the same keys, so both can contend together.
 */
public final class EtcdLocks {
  /** The calls that may wait on one replica. Each of them looks at every commit. */
  private static final int WAITING_MAX = 1_024;

  /** Of the lease that a contender gets if it names none. */
  private static final long LEASE_SECONDS = 60;

  private static final ByteString SLASH = ByteString.copyFromUtf8("/");

  private final EtcdBackend backend;
  private final KvEngine engine;
  private final EtcdLeases leases;
  private final Semaphore waiting = new Semaphore(WAITING_MAX);

  public EtcdLocks(EtcdBackend backend, KvEngine engine, EtcdLeases leases) {
    this.backend = backend;
    this.engine = engine;
    this.leases = leases;
  }

  public List<ServerMethodDefinition<?, ?>> methods() {
    return List.of(
        EtcdCall.method(backend, LockGrpc.getLockMethod(), this::lock),
        EtcdCall.method(backend, LockGrpc.getUnlockMethod(), this::unlock),
        EtcdCall.method(backend, ElectionGrpc.getCampaignMethod(), this::campaign),
        EtcdCall.method(backend, ElectionGrpc.getProclaimMethod(), this::proclaim),
        EtcdCall.method(backend, ElectionGrpc.getLeaderMethod(), this::leader),
        EtcdCall.method(backend, ElectionGrpc.getObserveMethod(), this::observe),
        EtcdCall.method(backend, ElectionGrpc.getResignMethod(), this::resign));
  }

  /** The calls that wait for a lock or an election, or observe one. */
  public int waiting() {
    return WAITING_MAX - waiting.availablePermits();
  }

  private void lock(LockRequest request, EtcdCall<LockResponse> call) {
    Contender contender =
        new Contender(
            call,
            request.getName(),
            (own, header) ->
                call.answer(
                    LockResponse.newBuilder()
                        .setHeader(header)
                        .setKey(EtcdMessages.bytes(own.key()))
                        .build()));
    contender.enter(request.getLease(), Value.of(""));
  }

  private void campaign(CampaignRequest request, EtcdCall<CampaignResponse> call) {
    Contender contender =
        new Contender(
            call,
            request.getName(),
            (own, header) -> {
              CampaignResponse.Builder response = CampaignResponse.newBuilder().setHeader(header);
              response
                  .getLeaderBuilder()
                  .setName(request.getName())
                  .setKey(EtcdMessages.bytes(own.key()))
                  .setRev(createdAt(own))
                  .setLease(own.version().lease());
              call.answer(response.build());
            });
    contender.enter(request.getLease(), KvRequests.value(request.getValue()));
  }

  private void unlock(UnlockRequest request, EtcdCall<UnlockResponse> call) {
    KvRequests.requireKey(request.getKey());
    engine.execute(
        call,
        new KvOp.Delete(KeyRange.of(EtcdMessages.key(request.getKey())), false),
        result -> call.answer(UnlockResponse.newBuilder().setHeader(header(result)).build()));
  }

  private void proclaim(ProclaimRequest request, EtcdCall<ProclaimResponse> call) {
    LeaderKey leader = request.getLeader();
    Value value = KvRequests.value(request.getValue());
    KvOp put = new KvOp.Put(EtcdMessages.key(leader.getKey()), value, leader.getLease(), false);
    engine.execute(
        call,
        ifLeader(leader, put),
        result -> {
          if (!((KvResult.Branched) result).succeeded()) {
            throw new EtcdFailure(Code.UNKNOWN, "election: not leader");
          }
          call.answer(ProclaimResponse.newBuilder().setHeader(header(result)).build());
        });
  }

  private void resign(ResignRequest request, EtcdCall<ResignResponse> call) {
    KeyRange key = KeyRange.of(EtcdMessages.key(request.getLeader().getKey()));
    engine.execute(
        call,
        ifLeader(request.getLeader(), new KvOp.Delete(key, false)),
        result -> call.answer(ResignResponse.newBuilder().setHeader(header(result)).build()));
  }

  private static KvOp ifLeader(LeaderKey leader, KvOp op) {
    if (leader.equals(LeaderKey.getDefaultInstance())) {
      throw new EtcdFailure(Code.UNKNOWN, "\"leader\" field must be provided");
    }
    KvRequests.requireKey(leader.getKey());
    Condition leads = isCreatedAt(EtcdMessages.key(leader.getKey()), leader.getRev());
    return new KvOp.Txn(List.of(leads), List.of(op), List.of());
  }

  private static Condition isCreatedAt(Key key, long revision) {
    return equal(key, new Condition.CreatedAt(revision));
  }

  private static long createdAt(Row row) {
    return row.version().knownAge().createdAt();
  }

  private static Condition equal(Key key, Condition.Operand operand) {
    return new Condition(new Condition.OneKey(key), Condition.Comparison.EQUAL, operand);
  }

  private void leader(LeaderRequest request, EtcdCall<LeaderResponse> call) {
    engine.execute(
        call,
        new KvOp.Range(contenders(request.getName()), 0, false, byAge(false, 0)),
        result -> {
          Row leader = first(result);
          if (leader == null) {
            throw new EtcdFailure(Code.UNKNOWN, "election: no leader");
          }
          call.answer(response(leader, result));
        });
  }

  private void observe(LeaderRequest request, EtcdCall<LeaderResponse> call) {
    Observer observer = new Observer(call, contenders(request.getName()));
    call.readLinearizably(observer::look);
  }

  private LeaderResponse response(Row leader, KvResult result) {
    return LeaderResponse.newBuilder()
        .setHeader(header(result))
        .setKv(EtcdMessages.keyValue(leader.key(), leader.version()))
        .build();
  }

  private ResponseHeader header(KvResult result) {
    return backend.header(result.revision());
  }

  private static KeyRange contenders(ByteString name) {
    return KeyRange.under(EtcdMessages.key(name.concat(SLASH)));
  }

  /** The oldest or the newest key of those created through {@code createdMax}; 0: of all. */
  private static RangeOptions byAge(boolean newest, long createdMax) {
    return new RangeOptions(
        1,
        RangeOptions.Detail.VALUES,
        RangeOptions.SortBy.CREATE_REVISION,
        newest,
        RangeOptions.Span.ANY,
        new RangeOptions.Span(0, createdMax));
  }

  private static @Nullable Row first(KvResult result) {
    List<Row> rows = ((RowSource.Held) ((KvResult.Rows) result).rows()).rows();
    return rows.isEmpty() ? null : rows.getFirst();
  }

  private ChangeWait admitted(EtcdCall<?> call) {
    if (!waiting.tryAcquire()) {
      throw EtcdError.TOO_MANY_REQUESTS.failure();
    }
    call.onEnd(waiting::release);
    var share = IdentityQuotas.Amounts.of(IdentityQuotas.Kind.SUBSCRIPTIONS, 1);
    call.onEnd(backend.access().reserve(call.caller(), share)::release);
    return new ChangeWait(backend.store(), call);
  }

  /**
   * One call of {@code Lock} or {@code Campaign}. It waits only for the key just before its own.
   */
  private final class Contender {
    private final EtcdCall<?> call;
    private final ByteString name;
    private final BiConsumer<Row, ResponseHeader> answer;
    private volatile @Nullable ChangeWait changes;

    /** The revision that created its key; 0 until the key has been read. */
    private volatile long keyCreatedAt;

    private volatile boolean won;

    Contender(EtcdCall<?> call, ByteString name, BiConsumer<Row, ResponseHeader> answer) {
      this.call = call;
      this.name = name;
      this.answer = answer;
    }

    void enter(long lease, Value value) {
      if (lease == 0) {
        leases.grant(call, 0, LEASE_SECONDS, granted -> enter(granted, value));
        return;
      }
      Key key = EtcdMessages.key(name.concat(ByteString.copyFromUtf8("/%x".formatted(lease))));
      // If the client gives up during the put, its outcome is still needed to remove the key.
      call.ignoreDeadline();
      engine.execute(
          call,
          new KvOp.Put(key, value, lease, false),
          put -> {
            call.onEnd(() -> call.run(() -> leaveUnlessWon(key, put.revision())));
            engine.execute(call, read(key), own -> look(key, requireAlive(own)));
          });
    }

    /**
     * Deletes the key, unless another call with the same lease may hold the lock with it. So no
     * later call must have written the key, and either this call created it or it is still queued.
     */
    private void leaveUnlessWon(Key key, long written) {
      if (won) {
        return;
      }
      long created = keyCreatedAt != 0 ? keyCreatedAt : readCreatedAt(key);
      if (created == 0) {
        return;
      }
      List<Step> delete = List.of(new Operation.Delete(key, true));
      Condition isOldest =
          new Condition(
              new Condition.EveryKey(contenders(name)),
              Condition.Comparison.GREATER,
              new Condition.CreatedAt(created - 1));
      List<Step> steps =
          branch(
              equal(key, new Condition.ModifiedAt(written)),
              created == written ? delete : branch(isOldest, List.of(), delete),
              List.of());
      Command command = new Command.Submit(Transaction.conditional(steps));
      WriteCallback ignored = new WriteCallback(_ -> {}, _ -> {});
      backend
          .store()
          .write(call.caller(), command, backend.waiter(call.caller(), backend.timeout()), ignored);
    }

    /**
     * Returns 0 if the key is gone. The pool drops the reads of a call that has ended, so this one
     * runs on the event loop. It is rare, and the key has just been written.
     */
    private long readCreatedAt(Key key) {
      try (SnapshotPin latest = backend.store().pin()) {
        Version version = latest.reader().get(key, backend.store().lastOrder());
        return version == null ? 0 : version.knownAge().createdAt();
      }
    }

    private static List<Step> branch(Condition condition, List<Step> then, List<Step> otherwise) {
      return List.of(new Step.Branch(List.of(condition), then, otherwise));
    }

    /** Only a call that has to wait takes a place. */
    private ChangeWait changes() {
      ChangeWait own = changes == null ? admitted(call) : changes;
      changes = own;
      return own;
    }

    private static KvOp read(Key key) {
      return new KvOp.Range(KeyRange.of(key), 0, true, RangeOptions.ALL);
    }

    private static Row requireAlive(KvResult own) {
      Row row = first(own);
      if (row == null) {
        throw new EtcdFailure(Code.UNKNOWN, "mutex: session is expired");
      }
      return row;
    }

    /** Reads its own key and the one before it in one snapshot. */
    private void look(Key key, Row entered) {
      long created = createdAt(entered);
      keyCreatedAt = created;
      KvOp before = new KvOp.Range(contenders(name), 0, true, byAge(true, created - 1));
      engine.execute(
          call,
          new KvOp.Txn(List.of(), List.of(read(key), before), List.of()),
          result -> {
            List<KvResult> both = ((KvResult.Branched) result).results();
            Row own = requireAlive(both.getFirst());
            Row ahead = first(both.getLast());
            if (createdAt(own) != created) {
              look(key, own);
            } else if (ahead != null) {
              changes().await(KeyRange.of(ahead.key()), result.revision(), _ -> look(key, own));
            } else {
              won = true;
              answer.accept(own, header(result));
            }
          });
    }
  }

  /** One call of {@code Observe}. It looks at every revision that changes a contender. */
  private final class Observer {
    private final EtcdCall<LeaderResponse> call;
    private final KeyRange contenders;
    private final ChangeWait changes;
    private volatile @Nullable Row sent;

    Observer(EtcdCall<LeaderResponse> call, KeyRange contenders) {
      this.call = call;
      this.contenders = contenders;
      this.changes = admitted(call);
    }

    void look(long revision) {
      long readable = Math.max(revision, Revisions.compactedThrough(backend.store().head()));
      engine.readAtOrAfter(
          call,
          new KvOp.Range(contenders, readable, true, byAge(false, 0)),
          result -> {
            Row leader = first(result);
            if (leader != null && !leader.equals(sent)) {
              sent = leader;
              call.send(response(leader, result));
            }
            changes.await(contenders, readable, this::look);
          });
    }
  }
}
