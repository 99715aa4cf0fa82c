package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Confinement;
import java.util.List;
import java.util.Optional;

/** Gives a team's waiting jobs the right to use the host, which they lacked at their submission. */
@Internal
public record JobHostRight(String cluster, String team) {
  /** Returns the names of the jobs that {@link #extendTo} would change. */
  public List<String> lackedBy(Catalog seen) {
    return Job.SHELF.names(seen, "").filter(name -> extended(seen, name).isPresent()).toList();
  }

  public void extendTo(Draft draft, String name) {
    extended(draft, name).ifPresent(job -> draft.put(Job.SHELF, name, job));
  }

  private Optional<Job> extended(Catalog seen, String name) {
    return JobRows.head(seen, name)
        .filter(job -> job.isOpen() && job.request().cluster().equals(cluster))
        .filter(job -> job.request().confinement().filter(each -> each.bars(team)).isPresent())
        .flatMap(job -> JobRows.withSlices(seen, job))
        .filter(state -> state.present() == 0 && state.parts().anyMatch(JobTask::isQueued))
        .map(JobState::job)
        .map(job -> job.withRequest(withHost(job.request())));
  }

  private static JobRequest withHost(JobRequest request) {
    Confinement terms = request.confinement().orElseThrow();
    return request.with(request.optionsOrNone().withConfinement(terms.withHost()));
  }
}
