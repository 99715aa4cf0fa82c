package dev.ordinal.manager.inspect;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.diagnosis.ClusterEvidence;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.diagnosis.ServiceDiagnosis;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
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

  /** Returns the first rows of {@link #find}. */
  public static Summaries<ServiceSummary> list(Inspector inspector, Query query) {
    return Summaries.of(find(inspector, query), query.limit(), inspector.now());
  }

  /** Those with problems first, then by name. */
  public static Matches<ServiceSummary> find(Inspector inspector, Query query) {
    Catalog catalog = inspector.catalog();
    String cluster = TaskSelection.activeCluster(catalog, query.cluster());

    ClusterEvidence evidence = inspector.evidence(cluster);
    List<ServiceSummary> rows =
        catalog
            .services(cluster)
            .filter(each ->
                Boolean.TRUE.equals(query.all()) || each.status() != Service.Status.INACTIVE)
            .map(
                each -> of(inspector.examine(each, catalog.tasks(cluster, each.group()), evidence)))
            .filter(row -> !Boolean.TRUE.equals(query.problems()) || row.state.isProblem())
            .sorted(Comparator.comparing(row -> !row.state.isProblem()))
            .toList();
    return new Matches<>(rows, Stream.empty());
  }

  private static ServiceSummary of(ServiceDiagnosis diagnosis) {
    ServiceStanding standing = diagnosis.standing();
    ManagedService managed = standing.managed();
    return new ServiceSummary(
        managed.service().serviceName(),
        diagnosis.diagnose().cause(),
        standing.running(),
        standing.pending(),
        standing.desired(),
        Phrases.definition(managed.service().taskDefinition()),
        managed.latest().since());
  }
}
