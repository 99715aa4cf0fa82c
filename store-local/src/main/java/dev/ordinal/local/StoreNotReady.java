package dev.ordinal.local;

import dev.ordinal.common.Internal;

/** The replicas run, but have not elected a leader or caught up in time. */
@Internal
public final class StoreNotReady extends IllegalStateException {
  private static final long serialVersionUID = 1;

  StoreNotReady(String message) {
    super(message);
  }
}
