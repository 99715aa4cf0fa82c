package dev.ordinal.replay.play;

import dev.ordinal.batch.model.Queue;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the cluster of a replay is shared.
 *
 * @param quotas by share
 * @param patienceSeconds the age at which work that does not fit reserves room
 */
public record SharingSettings(
    SortedMap<String, Quota> quotas, boolean preempts, long patienceSeconds) {
  public static final SharingSettings NONE =
      new SharingSettings(new TreeMap<>(), false, Queue.USUAL.patienceSeconds());

  void applyTo(SimulatedCluster cluster) {
    SharingControl control = new SharingControl(cluster.store(), cluster.name());
    if (patienceSeconds != NONE.patienceSeconds) {
      cluster.jobs().setPatience(Duration.ofSeconds(patienceSeconds));
    }
    quotas.forEach(control::setQuota);
    if (preempts) {
      control.setPreemption(true);
    }
  }
}
