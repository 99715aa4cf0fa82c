package dev.ordinal.testkit;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Fails the test when a scheduler throws. Its loop would only log that, and try again. Failures of
 * the store are expected, and are left to the loop.
 */
record WatchedReconciler(Reconciler watched, Consumer<Exception> onBug) implements Reconciler {

  @Override
  public List<Name> all(Catalog seen) {
    return watch(() -> watched.all(seen));
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    return watch(() -> watched.affected(seen, change));
  }

  @Override
  public Revisit reconcile(Catalog seen, Name item, Shares shares) {
    return watch(() -> watched.reconcile(seen, item, shares));
  }

  @Override
  public Duration pauseMax() {
    return watched.pauseMax();
  }

  private <T> T watch(Supplier<T> step) {
    try {
      return step.get();
    } catch (Exception failure) {
      if (!isOfStore(failure)) {
        onBug.accept(failure);
      }
      throw failure;
    }
  }

  private static boolean isOfStore(Exception failure) {
    return failure instanceof OrdinalException
        || (failure instanceof EcsException known && known.isOfTheService());
  }
}
