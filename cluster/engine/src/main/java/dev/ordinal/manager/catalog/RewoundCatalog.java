package dev.ordinal.manager.catalog;

import dev.ordinal.client.ReadView;
import java.util.List;

/**
 * The clusters at an earlier order ID, for programs of release 0.3.0.
 *
 * @deprecated use {@link ClusterStore#at}
 */
@Deprecated
public final class RewoundCatalog<T> extends Catalog {
  private final Catalog present;
  private final TaskSummarizer<T> summarizer;

  RewoundCatalog(ReadView past, Catalog present, TaskSummarizer<T> summarizer) {
    super(past, present.documents());
    this.present = present;
    this.summarizer = summarizer;
  }

  /** The tasks of this moment that have since changed or been deleted. */
  public List<T> replacedTasks(String cluster) {
    return summarizer.replaced(this, present, cluster);
  }
}
