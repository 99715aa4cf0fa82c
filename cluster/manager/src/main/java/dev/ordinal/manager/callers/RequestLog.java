package dev.ordinal.manager.callers;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.api.RequestSubjects;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.history.ChangeRetention;
import dev.ordinal.manager.history.ChangedResources;
import dev.ordinal.manager.history.RefusalLog;
import dev.ordinal.manager.metrics.MetricPage;
import java.io.IOException;
import java.util.regex.Pattern;

/** Runs each request of a manager under the name of its caller, and records the refused ones. */
public record RequestLog(OrdinalClient client, RefusalLog refusals, ChangeRetention retention) {
  /** Programs make these calls all the time, and no person decides them. */
  private static final Pattern STEADY = Pattern.compile("CommitPlan|GetSchedulerState|sqs:.*");

  /** The reports of many agents share a transaction, so it has no single caller. */
  private static final Pattern REPORT = Pattern.compile("Submit\\w+StateChanges?");

  public RequestLog(ClusterStore store) {
    this(store.client(), new RefusalLog(store.client()), new ChangeRetention(store));
  }

  /** A request with an ID that no other has. Its body is JSON, or names nothing. */
  public record Request(String id, String operation, String body) {}

  /** Runs the body, and returns its result. */
  public <T, X extends Throwable> T serve(
      Request request, Rights caller, ScopedValue.CallableOp<T, X> body) throws X {
    if (REPORT.matcher(request.operation).matches()) {
      return body.call();
    }
    Attribution named =
        new Attribution(
                client, request.id, caller::identity, request.operation, ChangedResources::of)
            .about(() -> RequestSubjects.of(request.body));
    return refusals.serve(
        STEADY.matcher(request.operation).matches() ? named.withoutRecords() : named, body);
  }

  /** Returns a service whose channels are requests of this operation. */
  public CallerService around(String operation, CallerService service) {
    return (caller, request, channel) -> {
      try {
        boolean _ =
            serve(
                new Request(client.host().randomUuid().toString(), operation, request.toString()),
                caller.rights().get(),
                () -> {
                  service.serve(caller, request, channel);
                  return true;
                });
      } catch (IOException | InterruptedException | RuntimeException failure) {
        throw failure;
      } catch (Exception undeclared) {
        throw new IllegalStateException(undeclared);
      }
    };
  }

  public void writeMetrics(MetricPage page) {
    for (ChangeRecord.Kind kind : ChangeRecord.Kind.values()) {
      page.with("kind", kind.word())
          .gauge(
              "manager_change_record_bytes",
              retention.bytes(kind),
              "The size of the records of who did what.");
    }
    page.counter(
        "manager_refusals_dropped",
        refusals.dropped(),
        "Refusals that have no record, mostly because their caller had too many.");
  }
}
