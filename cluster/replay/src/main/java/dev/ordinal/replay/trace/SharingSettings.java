package dev.ordinal.replay.trace;

import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.share.SharingPolicy;

/** How the cluster of a replay is shared. */
public record SharingSettings(SharingPolicy policy, Queue queue) {
  public static final SharingSettings NONE =
      new SharingSettings(SharingPolicy.DEFAULT, Queue.USUAL);
}
