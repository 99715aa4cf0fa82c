package dev.ordinal.browser;

import com.google.common.collect.Lists;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.TaskRequests;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Announcement;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Schedulers that all pack tasks on the fullest instances, and so get in each other's way. */
final class Rivals implements AutoCloseable {
  private final List<Rival> rivals;

  private record Rival(String name, ClusterStore store, Announcement announcement) {
    void place(String family, int count) {
      TaskDefinition definition = store.current().usableDefinition(family);
      Rules rules =
          PlacementRules.of(
              name, definition, List.of(), List.of(new PlacementStrategy("binpack", "cpu")));
      TaskTemplate tasks = TaskTemplate.of("default", definition, rules, name);
      TaskRequests requests = new TaskRequests(new Engine(store, RunningCloud.REALM));
      for (List<Integer> some : Lists.partition(IntStream.range(0, count).boxed().toList(), 5)) {
        var _ =
            requests.start(tasks, some.stream().map(i -> TaskTemplate.id(name, i)).toList(), false);
      }
      announcement.tell(store.figures(name, null), store.latest());
    }
  }

  Rivals(List<String> store, List<String> names) {
    this.rivals = names.stream().map(name -> connect(store, name)).toList();
  }

  private static Rival connect(List<String> addresses, String name) {
    ClusterStore store = ClusterStore.connectScheduler(addresses, name);
    return new Rival(name, store, store.announcement(name));
  }

  /** Lets each place {@code count} tasks at the same time, and publish its figures. */
  void race(String family, int count) {
    rivals.stream()
        .map(rival ->
            CompletableFuture.runAsync(
                () -> rival.place(family, count), Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Override
  public void close() {
    for (Rival rival : rivals) {
      rival.announcement().close();
      rival.store().close();
    }
  }
}
