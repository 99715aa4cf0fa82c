package dev.ordinal.manager.inspect;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.model.Moment;
import java.util.Optional;

/**
 * Tells why a job waits. The job scheduler provides it, through {@link java.util.ServiceLoader}.
 */
public interface JobWaits {
  /** Describes a job that has tasks to start; empty for any other name. */
  Optional<Diagnosis> diagnose(Catalog catalog, String cluster, String job, Moment now);
}
