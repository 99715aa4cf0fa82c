package dev.ordinal.simulation;

import dev.ordinal.simulation.explore.Exploration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes an {@link Exploration} as text. */
record ExplorationText(Exploration exploration) {
  String text(double seconds) {
    Exploration.Sizes sizes = exploration.sizes();
    List<String> lines = new ArrayList<>();
    lines.add(exploration.scope().toString());
    lines.add(
        "  %,d states (%s), depth %d, %,d moves, %.1f s"
            .formatted(
                sizes.states(),
                exploration.complete() ? "all" : "not all",
                exploration.depth(),
                sizes.moves(),
                seconds));
    lines.add(
        "  members: %,d states, %,d steps of the core; %,d different messages"
            .formatted(sizes.memberStates(), sizes.memberSteps(), sizes.messages()));
    lines.add(
        exploration.marks().entrySet().stream()
            .map(mark -> "%s %,d".formatted(mark.getKey(), mark.getValue()))
            .collect(Collectors.joining(", ", "  with ", "")));
    if (!exploration.wrong().isEmpty()) {
      lines.add("VIOLATION " + String.join(System.lineSeparator() + "  ", exploration.wrong()));
    }
    return String.join(System.lineSeparator(), lines);
  }
}
