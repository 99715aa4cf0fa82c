package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.ClientPlan;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.simulation.conditions.Chance;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** One client of etcd's API. It sends each request to a random replica, and repeats none. */
final class EtcdLoadClient implements Callable<@Nullable Void> {
  private static final long REST_MILLIS_MAX = 8;

  /** After these errors a write has surely had no effect, which the judge checks. */
  private static final Set<String> NO_EFFECT =
      Set.of(
          EtcdError.NO_LEADER.text(),
          EtcdError.TOO_MANY_REQUESTS.text(),
          EtcdError.LEASE_NOT_FOUND.text());

  private final int number;
  private final LoadContext context;
  private final EtcdMembers members;
  private final Chance chance;
  private final Duration patience;
  private int begun;

  EtcdLoadClient(int number, LoadContext context, EtcdMembers members, Chance chance) {
    this.number = number;
    this.context = context;
    this.members = members;
    this.chance = chance;
    // Some clients wait for the replica's own time-out, and the others give up before it.
    this.patience = Duration.ofMillis(number % 4 == 0 ? 30_000 : 500 * (number % 4));
  }

  @Override
  public @Nullable Void call() throws InterruptedException {
    while (context.rest(chance, REST_MILLIS_MAX)) {
      ClientPlan plan = context.workload().draw(chance);
      SeenOperation.Read read = plan.ranges().isEmpty() ? null : read(plan);
      if (read != null || plan.ranges().isEmpty()) {
        commit(plan, read);
      }
    }
    return null;
  }

  /** The first range chooses the revision for the others. Null: there was no answer. */
  SeenOperation.@Nullable Read read(ClientPlan plan) {
    boolean current = plan.freshness() == ClientPlan.Freshness.CURRENT;
    long revision =
        plan.freshness() == ClientPlan.Freshness.PAST
            ? chance.between(0L, context.recorder().lastAcknowledged())
            : 0;
    KVGrpc.KVBlockingStub kv = kv();
    Map<String, SeenRow> rows = new TreeMap<>();
    long began = System.nanoTime();
    try {
      for (Range range : plan.ranges()) {
        RangeRequest.Builder request = EtcdTerms.range(range).setRevision(revision);
        RangeResponse found = kv.range(request.setSerializable(!current || revision != 0).build());
        revision = revision == 0 ? found.getHeader().getRevision() : revision;
        found.getKvsList().stream().map(EtcdTerms::row).forEach(row -> rows.put(row.key(), row));
      }
    } catch (StatusRuntimeException e) {
      boolean isAhead = EtcdError.FUTURE_REVISION.text().equals(e.getStatus().getDescription());
      if (!isAhead || plan.freshness() != ClientPlan.Freshness.PAST) {
        EtcdMembers.requireFault(e);
      }
      return null;
    }
    SeenOperation.Read read =
        new SeenOperation.Read(
            new Span(number, began, System.nanoTime()),
            current,
            new Reading(revision, plan.ranges()),
            List.copyOf(rows.values()));
    context.recorder().did(read);
    return read;
  }

  private void commit(ClientPlan plan, SeenOperation.@Nullable Read read) {
    SeenTransaction transaction =
        context.workload().transaction(plan, number + "." + ++begun, read);
    TxnRequest request = transaction == null ? null : EtcdTerms.txn(transaction);
    if (transaction == null || request == null) {
      return;
    }
    long began = System.nanoTime();
    Told told = send(request);
    if (told instanceof Told.Unknown) {
      context.workload().doubt(transaction);
    }
    Span span =
        new Span(number, began, told instanceof Told.Unknown ? Span.NEVER : System.nanoTime());
    List<SeenRow> seen = read == null ? List.of() : read.rows();
    context.recorder().did(new SeenOperation.Commit(span, transaction, seen, told));
  }

  private Told send(TxnRequest request) {
    try {
      TxnResponse response = kv().txn(request);
      long revision = response.getHeader().getRevision();
      return response.getSucceeded() ? new Told.Committed(revision) : new Told.Refused(revision);
    } catch (StatusRuntimeException e) {
      Status status = e.getStatus();
      if (NO_EFFECT.contains(Objects.requireNonNullElse(status.getDescription(), ""))
          || status.getCause() instanceof ConnectException) {
        return new Told.Dropped();
      }
      EtcdMembers.requireFault(e);
      return new Told.Unknown();
    }
  }

  private KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(members.any(chance)).withDeadlineAfter(patience);
  }
}
