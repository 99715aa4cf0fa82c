package dev.ordinal.simulation.trace;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The events of a run: a rolling digest of every (time, member, event) to compare two runs of one
 * seed. It also passes them to an observer, if there is one.
 */
public final class Trace {
  private final @Nullable Observer observer;
  private long digest;
  private long events;

  /** With {@code lines} null, only the digest is kept. */
  public Trace(@Nullable Consumer<String> lines) {
    this.observer = lines == null ? null : new TraceLines(lines);
  }

  public Trace(Observer observer) {
    this.observer = observer;
  }

  public long digest() {
    return digest;
  }

  /** How many events replicas have taken. */
  public long events() {
    return events;
  }

  /** {@code member} is about to be told of {@code event}. */
  public void event(long now, int member, Event event) {
    events++;
    digest = Fingerprint.mix(digest, now, member, Fingerprint.of(event));
    if (observer != null) {
      observer.event(now, member, event);
    }
  }

  /**
   * {@code member} wants {@code effect}; told by the events already, so it is not in the digest.
   */
  public void effect(long now, int member, Action effect) {
    if (observer != null) {
      observer.effect(now, member, effect);
    }
  }

  /** Something happens to the surroundings of {@code member}; 0 for all of them. */
  public void surroundings(long now, int member, String what) {
    digest = Fingerprint.mix(digest, now, member, what.hashCode());
    if (observer != null) {
      observer.surroundings(now, member, what);
    }
  }
}
