package dev.ordinal.batch.model;

import dev.ordinal.manager.model.Confinement;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.StdConverter;

/**
 * The form of a request in the row of a job or schedule. Releases up to 0.5.0 drop its confinement
 * when they write the row, but keep its variables. So one variable has a copy, which also follows
 * the request into their runs, retries and tasks.
 */
public final class StoredRequest {
  private StoredRequest() {}

  public static Map<String, String> variables(JobRequest request) {
    return Objects.requireNonNullElse(
        request.settingsOrNone().environment(), Collections.emptySortedMap());
  }

  private static JobRequest withCopy(JobRequest request, @Nullable String copy) {
    SortedMap<String, String> all = new TreeMap<>(variables(request));
    all.compute(Confinement.VARIABLE, (_, _) -> copy);
    return request.withSettings(request.settingsOrNone().withEnvironment(all));
  }

  /** Adds the copy. */
  static final class Writing extends StdConverter<JobRequest, JobRequest> {
    @Override
    public JobRequest convert(JobRequest request) {
      return request.confinement().map(each -> withCopy(request, each.text())).orElse(request);
    }
  }

  /** Takes the copy out, and restores a confinement that was dropped. */
  static final class Reading extends StdConverter<JobRequest, JobRequest> {
    @Override
    public JobRequest convert(JobRequest stored) {
      String copy = variables(stored).get(Confinement.VARIABLE);
      if (copy == null) {
        return stored;
      }
      Confinement confinement = stored.confinement().or(() -> Confinement.parse(copy)).orElse(null);
      return withCopy(stored, null).with(stored.optionsOrNone().withConfinement(confinement));
    }
  }
}
