package dev.ordinal.manager.catalog;

import dev.ordinal.scheduler.chain.Packer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The idle packers of one cluster. A thread gets the one that it used last if possible, because
 * that knows the thread's launches in flight.
 */
final class PackerPool {
  private static final int IDLE_MAX = 8;

  /** By the ID of the last thread, the oldest first. */
  private final SequencedMap<Long, Packer> idle = new LinkedHashMap<>();

  synchronized Packer borrow() {
    Packer own = idle.remove(Thread.currentThread().threadId());
    if (own != null) {
      return own;
    }
    return idle.isEmpty() ? new Packer() : idle.pollLastEntry().getValue();
  }

  synchronized void giveBack(Packer packer) {
    idle.put(Thread.currentThread().threadId(), packer);
    if (idle.size() > IDLE_MAX) {
      idle.pollFirstEntry();
    }
  }
}
