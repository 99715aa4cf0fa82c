package dev.ordinal.batch.model;

import dev.ordinal.manager.model.Confinement;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.util.StdConverter;

/**
 * Reads the request in the row of a job or schedule. Rows that releases up to 0.9.0 wrote have a
 * copy of the team's limits in a variable, and some have only that copy.
 */
public final class StoredRequest {
  private StoredRequest() {}

  public static Map<String, String> variables(JobRequest request) {
    return Objects.requireNonNullElse(
        request.settingsOrNone().environment(), Collections.emptySortedMap());
  }

  /** Takes the copy out, and restores a confinement that was dropped. */
  static final class Reading extends StdConverter<JobRequest, JobRequest> {
    @Override
    public JobRequest convert(JobRequest stored) {
      SortedMap<String, String> variables = new TreeMap<>(variables(stored));
      String copy = variables.remove(Confinement.VARIABLE);
      if (copy == null) {
        return stored;
      }
      Confinement confinement = stored.confinement().or(() -> Confinement.parse(copy)).orElse(null);
      return stored
          .withSettings(stored.settingsOrNone().withEnvironment(variables))
          .with(stored.optionsOrNone().withConfinement(confinement));
    }
  }
}
