package dev.ordinal.console.cluster.view;

import com.google.common.base.Strings;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.console.view.Paged;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveIndex;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import java.util.stream.Stream;

/**
 * Lists the archived tasks and jobs of a cluster. It reads the store, and only as far as it shows.
 */
public record ArchiveViews(Catalog catalog, String cluster) {
  /** Returns the newest tasks of a group, or of all if that is empty. */
  public Paged<TaskLine> tasks(String group, long offset) {
    Paged<String> ids =
        Paged.ofFirst(
            ArchiveIndex.newestIds(catalog, cluster, Strings.emptyToNull(group), 0), offset);
    return ids.with(
        Archive.tasks(catalog, cluster, ids.items().stream())
            .map(task -> TaskLine.of(task, catalog))
            .toList());
  }

  /** Returns the jobs whose names begin with {@code prefix}, by name. */
  public Paged<JobLine> jobs(String prefix, long offset) {
    Catalog all = Archive.including(catalog);
    boolean hasAny =
        catalog
            .view()
            .scan(Keys.ARCHIVE_SIZE.under("jobs", cluster))
            .anyMatch(row -> row.counter().value() > 0);
    Stream<JobState> jobs =
        hasAny && prefix.matches("[\\w-]{0,255}") ? JobRows.all(all, prefix) : Stream.empty();
    return Paged.ofFirst(
            jobs.filter(each ->
                each.job().request().cluster().equals(cluster)
                    && Job.SHELF.version(catalog, each.job().name()) == 0),
            offset)
        .map(JobLine::of);
  }
}
