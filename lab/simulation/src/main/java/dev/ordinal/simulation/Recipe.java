package dev.ordinal.simulation;

import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.conditions.NamedConditions;
import dev.ordinal.simulation.conditions.Swarm;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.Trace;
import dev.ordinal.simulation.world.Application;
import dev.ordinal.simulation.world.World;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Everything that determines a run. The same recipe gives the same run on every machine.
 *
 * @param seed draws the conditions and, with luck 0, all events
 * @param luck if above 0, draws the events instead
 * @param changed conditions that override those drawn by the seed, by name
 */
record Recipe(long seed, long luck, Map<String, Long> changed) {
  private static final List<String> FAULTS =
      List.of(
          "loss",
          "duplication",
          "late",
          "lostHint",
          "crashAtEffect",
          "crash",
          "powerCut",
          "pause",
          "suspension",
          "clockSet",
          "cutLinks",
          "silence",
          "bridge",
          "slowDisk",
          "syncError",
          "rot",
          "snapshot",
          "coreOnly",
          "crashStep",
          "change",
          "wipe",
          "transfer");

  Recipe {
    changed = new TreeMap<>(changed);
  }

  static Recipe of(long seed) {
    return new Recipe(seed, 0, Map.of());
  }

  /** Returns recipes for {@code count} seeds from {@code first} on. */
  static Iterator<Recipe> seeds(long first, long count) {
    return LongStream.range(0, count).mapToObj(index -> Recipe.of(first + index)).iterator();
  }

  /** Returns the run of this seed that ends with lasting faults. */
  Recipe lasting() {
    return with(Conditions.Lasting.NAME, 1);
  }

  Recipe withLuck(long other) {
    return new Recipe(seed, other, changed);
  }

  Recipe with(String condition, long value) {
    Map<String, Long> more = new TreeMap<>(changed);
    more.put(condition, value);
    return new Recipe(seed, luck, more);
  }

  /** Returns the recipe without faults and changes of members. */
  Recipe withoutFaults() {
    Map<String, Long> quiet = new TreeMap<>(changed);
    FAULTS.forEach(fault -> quiet.put(fault, 0L));
    return new Recipe(seed, luck, quiet);
  }

  /** Returns the conditions; throws if they are not possible. */
  Conditions conditions() {
    Chance chance = Chance.of(seed).split();
    boolean lasting = changed.getOrDefault(Conditions.Lasting.NAME, 0L) != 0;
    return NamedConditions.with(lasting ? Swarm.drawLasting(chance) : Swarm.draw(chance), changed);
  }

  World world(Trace trace, Coverage coverage) {
    Chance chance = Chance.of(seed);
    chance.split();
    Chance own = chance.split();
    return new World(
        conditions(), Application.NONE, luck == 0 ? own : Chance.of(luck), trace, coverage);
  }

  /** The command that repeats the run. */
  String command() {
    String text = "./ordinal sim --seed " + seed;
    if (luck != 0) {
      text += " --luck " + luck;
    }
    if (!changed.isEmpty()) {
      text +=
          changed.entrySet().stream()
              .map(change -> change.getKey() + "=" + change.getValue())
              .collect(Collectors.joining(",", " --with ", ""));
    }
    return text;
  }
}
