package dev.ordinal.console.cluster.page;

import dev.ordinal.console.access.Denied;
import dev.ordinal.console.page.Feed;
import dev.ordinal.console.page.PageTable;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.EcsException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.util.RawValue;

/** Adds requests about clusters to a table, which knows neither their times nor their errors. */
record ClusterTable(PageTable pages) {
  void view(String name, Function<ClusterRequest, Object> view) {
    pages.putView(name, request -> get(() -> json(view.apply(new ClusterRequest(request)))));
  }

  void action(String name, Consumer<ClusterRequest> action) {
    pages.putAction(
        name,
        request -> {
          try {
            action.accept(new ClusterRequest(request));
          } catch (EcsException failure) {
            throw denied(failure);
          }
        });
  }

  void feed(String name, Function<Supplier<ClusterRequest>, Feed> open) {
    pages.putFeed(
        name,
        request -> {
          Feed feed = get(() -> open.apply(() -> new ClusterRequest(request.get())));
          return events -> {
            try {
              feed.produce(event -> events.accept(json(event)));
            } catch (EcsException failure) {
              throw denied(failure);
            }
          };
        });
  }

  private static RawValue json(Object view) {
    return new RawValue(Times.MILLIS.mapper().writeValueAsString(view));
  }

  private static <T> T get(Supplier<T> work) {
    try {
      return work.get();
    } catch (EcsException failure) {
      throw denied(failure);
    }
  }

  private static Denied denied(EcsException failure) {
    Denied.Reason otherwise =
        failure.isOfTheService() ? Denied.Reason.UNAVAILABLE : Denied.Reason.INVALID;
    return new Denied(
        failure.isOfTheCaller() ? Denied.Reason.FORBIDDEN : otherwise,
        String.valueOf(failure.getMessage()));
  }
}
