package dev.ordinal.manager.inspect;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.diagnosis.ClusterEvidence;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.diagnosis.ServiceDiagnosis;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Instance;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A service as a row of a table.
 *
 * @param deployedAt when its primary deployment began
 */
public record ServiceSummary(
    String name,
    Diagnosis.Cause state,
    long running,
    long pending,
    int desired,
    String definition,
    Moment deployedAt) {
  public static final String OPERATION = "ListServiceSummaries";

  /**
   * Which services to list.
   *
   * @param all also deleted ones
   * @param problems only those that have a problem
   */
  public record Query(
      @Nullable String cluster,
      @Nullable Boolean all,
      @Nullable Boolean problems,
      @Nullable Integer limit) {}

  /** Those with problems first, then by name. */
  public static Summaries<ServiceSummary> list(Inspector inspector, Query query) {
    Catalog catalog = inspector.catalog();
    String cluster = TaskSelection.activeCluster(catalog, query.cluster());
    List<Instance> instances = catalog.forPlacement(cluster);
    ClusterEvidence evidence = inspector.evidence(cluster);
    List<ServiceSummary> rows =
        catalog
            .services(cluster)
            .filter(each ->
                Boolean.TRUE.equals(query.all()) || each.status() != Service.Status.INACTIVE)
            .map(service -> ServiceRecords.joined(catalog, service))
            .map(managed -> {
              List<Task> own = catalog.tasks(cluster, managed.service().group());
              return of(managed, new ServiceDiagnosis(managed, own, instances, evidence));
            })
            .filter(row -> !Boolean.TRUE.equals(query.problems()) || row.state.isProblem())
            .sorted(Comparator.comparing(row -> !row.state.isProblem()))
            .toList();
    return Summaries.of(rows, query.limit(), inspector.now(), row -> row);
  }

  private static ServiceSummary of(ManagedService managed, ServiceDiagnosis diagnosis) {
    return new ServiceSummary(
        managed.service().serviceName(),
        diagnosis.diagnose().cause(),
        diagnosis.running(),
        diagnosis.pending(),
        diagnosis.desired(),
        Phrases.definition(managed.service().taskDefinition()),
        managed.latest().since());
  }
}
