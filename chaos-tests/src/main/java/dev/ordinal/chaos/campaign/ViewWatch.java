package dev.ordinal.chaos.campaign;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.load.Views;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;

/** Checks that subscriptions, mirrors, pool watches and the backup advance during one fault. */
final class ViewWatch implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Views views;
  private final BackupWatch backup;

  /** Opens new views, so that earlier faults have not moved them off any replica. */
  ViewWatch(List<String> addresses, long order, BackupWatch backup) {
    this.views = new Views(addresses, order);
    this.backup = backup;
  }

  /** Waits until all views have reached {@code order}. Returns those that do not get there. */
  List<String> awaitOrder(long order) {
    try {
      await().atMost(PATIENCE).until(() -> behind(order).isEmpty());
    } catch (ConditionTimeoutException stalled) {
      return behind(order);
    }
    await("a linearizable read in every client").atMost(PATIENCE).until(views::canRead);
    return List.of();
  }

  private List<String> behind(long order) {
    List<String> behind = new ArrayList<>(views.behind(order));
    if (!backup.hasReached(order)) {
      behind.add("the backup");
    }
    return behind;
  }

  @Override
  public void close() {
    views.close();
  }
}
