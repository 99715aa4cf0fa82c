package dev.ordinal.replay.play;

import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the cluster of a replay is shared.
 *
 * @param quotas by share
 */
public record SharingSettings(SortedMap<String, Quota> quotas, boolean preempts) {
  public static final SharingSettings NONE = new SharingSettings(new TreeMap<>(), false);

  void applyTo(SimulatedCluster cluster) {
    SharingControl control = new SharingControl(cluster.store(), cluster.name());
    quotas.forEach(control::setQuota);
    if (preempts) {
      control.setPreemption(true);
    }
  }
}
