package dev.ordinal.manager.catalog;

import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** The listeners of one program at a mirror that others may share. Thread-safe. */
final class MirrorListeners implements AutoCloseable {
  private final Mirror mirror;
  private final CatalogIndex index;
  private final Queue<Mirror.Registration> registrations = new ConcurrentLinkedQueue<>();

  /**
   * @param index must get each event before these listeners
   */
  MirrorListeners(Mirror mirror, CatalogIndex index) {
    this.mirror = mirror;
    this.index = index;
  }

  void add(Consumer<MirrorEvent> listener) {
    registrations.add(mirror.listen(listener));
  }

  void watch(Consumer<Touched> watcher) {
    add(event ->
        watcher.accept(
            event instanceof MirrorEvent.Loaded
                ? Touched.all(event.view().order().value())
                : index.touched()));
  }

  @Override
  public void close() {
    registrations.forEach(Mirror.Registration::close);
  }
}
