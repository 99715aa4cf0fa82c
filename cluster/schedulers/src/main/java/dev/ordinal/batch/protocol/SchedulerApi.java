package dev.ordinal.batch.protocol;

import com.google.common.base.Strings;
import com.google.common.collect.Comparators;
import dev.ordinal.batch.model.SchedulerName;
import dev.ordinal.common.Host;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.proto.scheduler.v1.PlanRequest;
import dev.ordinal.proto.scheduler.v1.PlanResult;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.proto.scheduler.v1.StateRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Answers the two operations of custom schedulers. */
public record SchedulerApi(ClusterStore store, SessionTable sessions) {
  /** A request for the state waits this long for a change. */
  static final Duration POLL_MAX = Duration.ofSeconds(10);

  /** Transactions gather for this time, after one that did not concern the scheduler. */
  private static final Duration PAUSE = Duration.ofMillis(10);

  private static final double SECOND_MILLIS = 1_000;

  public static final List<String> OPERATIONS =
      List.of(ProtocolJson.GET_STATE, ProtocolJson.COMMIT_PLAN);

  public static boolean serves(String operation) {
    return OPERATIONS.contains(operation);
  }

  /** Returns the JSON of the answer, or throws {@link EcsException}. */
  public String answer(String operation, String body, Rights rights) {
    try {
      return ProtocolJson.write(
          operation.equals(ProtocolJson.GET_STATE)
              ? state(ProtocolJson.readRequest(body, StateRequest.newBuilder()).build(), rights)
              : commit(ProtocolJson.readRequest(body, PlanRequest.newBuilder()).build(), rights));
    } catch (IllegalArgumentException malformed) {
      throw EcsException.invalid(
          "The request is not valid: %s.", String.valueOf(malformed.getMessage()));
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      throw new EcsException(EcsException.Kind.SERVER, "This manager is shutting down.");
    }
  }

  private State state(StateRequest request, Rights rights) throws InterruptedException {
    if (!Double.isFinite(request.getWakeAt())) {
      throw new IllegalArgumentException(
          "wakeAt is seconds since 1970, not " + request.getWakeAt());
    }
    return sessions.call(
        admit(request.getCluster(), request.getScheduler(), rights),
        0,
        session -> poll(session, request));
  }

  private PlanResult commit(PlanRequest request, Rights rights) throws InterruptedException {
    return sessions.call(
        admit(request.getCluster(), request.getScheduler(), rights),
        request.getPlan().getItemsCount(),
        session -> session.commit(request.getPlan()));
  }

  private Touched.Name admit(String cluster, String scheduler, Rights rights) {
    String name = Cluster.nameIn(Strings.emptyToNull(cluster));
    rights.require(ClusterRight.SCHEDULE, name + "/" + SchedulerName.checkedCustom(scheduler));
    // A manager that is cut off from the store fails here, so the scheduler turns to another.
    return new Touched.Name(store.current().activeCluster(name), scheduler);
  }

  private State poll(SchedulerSession session, StateRequest request) throws InterruptedException {
    Host host = store.host();
    long endNanos = host.nanoTime() + POLL_MAX.toNanos();
    for (boolean isFirst = true; ; isFirst = false) {
      CompletableFuture<Boolean> change = session.nextChange();
      State state = session.state(request.getCursor());
      Duration left = Duration.ofNanos(endNanos - host.nanoTime());
      if (request.hasWakeAt()) {
        left =
            Comparators.min(
                left,
                Duration.ofMillis(
                    (long) Math.ceil((request.getWakeAt() - state.getTime()) * SECOND_MILLIS)));
      }
      if (!state.getCursor().equals(request.getCursor())
          || !left.isPositive()
          || sessions.isClosed()) {
        return state;
      }
      if (host.await(change, left) && !isFirst) {
        host.sleep(PAUSE);
      }
    }
  }
}
