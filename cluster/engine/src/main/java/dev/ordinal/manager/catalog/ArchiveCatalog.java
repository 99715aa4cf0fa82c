package dev.ordinal.manager.catalog;

import dev.ordinal.client.Row;
import dev.ordinal.manager.model.Task;
import java.util.stream.Stream;

/** Answers from the indexes, and from the archive for the tasks that these lack. */
final class ArchiveCatalog extends IndexedCatalog {
  private final IndexedCatalog live;

  ArchiveCatalog(IndexedCatalog live, ArchiveView view) {
    super(view, live.documents(), live.indexes());
    this.live = live;
  }

  @Override
  public Stream<Task> groupFrom(String cluster, String group, String first) {
    Stream<String> recent = live.index(cluster).group(group).from(first);
    Stream<String> archived =
        ArchiveIndex.newestIds(live, cluster, group, 0).filter(id -> id.compareTo(first) >= 0);
    return tasks(cluster, Stream.concat(recent, archived).sorted().distinct());
  }

  @Override
  Stream<Row> taskRows(String cluster, Stream<String> ids) {
    return CatalogRows.taskRows(view(), cluster, ids);
  }
}
