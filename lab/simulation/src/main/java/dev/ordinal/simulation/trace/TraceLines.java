package dev.ordinal.simulation.trace;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;
import java.util.function.Consumer;

/** Prints everything except ticks, one line each, for the replay of a seed. */
record TraceLines(Consumer<String> lines) implements Observer {
  @Override
  public void event(long now, int member, Event event) {
    if (!(event instanceof Event.Tick)) {
      print(now, member, event.toString());
    }
  }

  @Override
  public void effect(long now, int member, Action effect) {
    print(now, member, "    " + effect);
  }

  @Override
  public void surroundings(long now, int member, String what) {
    print(now, member, "*** " + what);
  }

  private void print(long now, int member, String text) {
    lines.accept("%8d.%03d  %d  %s".formatted(now / 1_000, now % 1_000, member, text));
  }
}
