package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.placer.request.Eligible;
import dev.ordinal.placer.request.Template;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The machines under some prefixes, and their indexes. */
public final class Fleet {
  private static final int TURNED_MAX = 64;
  private static final long STEM_BYTES = 160;

  /** Whether it was needed since the last sweep. */
  boolean isUsed = true;

  private final Pools pools;
  private final List<Key> prefixes;
  private final Map<Key, Machine> machines = new LinkedHashMap<>();

  /** By {@code NAME=VALUE}, so that the index of a narrow selector is built from few machines. */
  private final Map<String, Set<Machine>> byLabel = new HashMap<>();

  private final Map<IndexSpec, MachineIndex> indexes = new LinkedHashMap<>();

  /** For each stem that an index uses, the machines by what it gives for them. */
  private final Map<Template, PrefixMap<List<Machine>>> stems = new LinkedHashMap<>();

  /** Those that have turned over last, oldest first. */
  private final SequencedSet<Machine> turned = new LinkedHashSet<>();

  Fleet(Pools pools, List<Key> prefixes) {
    this.pools = pools;
    this.prefixes = prefixes;
  }

  List<Key> prefixes() {
    return prefixes;
  }

  public @Nullable Machine machine(Key key) {
    return machines.get(key);
  }

  int size() {
    return machines.size();
  }

  /** The estimated heap size, without the indexes. */
  long bytes() {
    return 512 + machines.size() * (192 + STEM_BYTES * stems.size());
  }

  /** Follows a pool that is new, gone, or may have other labels. */
  void reshape(Stock stock) {
    Machine known = machines.get(stock.key);
    if (known != null && stock.isPool() && known.labels().equals(stock.labels())) {
      return;
    }
    if (known != null) {
      remove(known);
    }
    int prefixLength =
        prefixes.stream()
            .filter(prefix -> KeyRange.under(prefix).contains(stock.key))
            .mapToInt(Key::length)
            .max()
            .orElse(-1);
    if (stock.isPool() && prefixLength >= 0) {
      add(new Machine(stock, prefixLength));
    }
  }

  private void add(Machine machine) {
    machines.put(machine.key(), machine);
    terms(machine)
        .forEach(term -> byLabel.computeIfAbsent(term, _ -> new LinkedHashSet<>()).add(machine));
    stems.forEach((stem, under) -> file(stem, under, machine));
    indexes.values().forEach(index -> index.offer(machine));
    pools.changeLayout();
  }

  private void remove(Machine machine) {
    machines.remove(machine.key());
    turned.remove(machine);
    terms(machine)
        .forEach(term ->
            byLabel.computeIfPresent(
                term, (_, all) -> all.remove(machine) && all.isEmpty() ? null : all));
    stems.forEach((stem, under) -> {
      Key key = stem.on(machine);
      List<Machine> all = key == null ? null : under.obtain(key, _ -> new ArrayList<>());
      if (key != null && all != null && all.remove(machine) && all.isEmpty()) {
        under.remove(key);
      }
    });
    machine.nodes.forEach(node -> node.index.remove(node));
    pools.changeLayout();
  }

  private static Stream<String> terms(Machine machine) {
    return machine.labels().byName().entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue());
  }

  private static void file(Template stem, PrefixMap<List<Machine>> under, Machine machine) {
    Key key = stem.on(machine);
    if (key != null) {
      under.obtain(key, _ -> new ArrayList<>(1)).add(machine);
    }
  }

  /** Adds the machines whose measures may depend on {@code key}. */
  void addDependents(Key key, Collection<Machine> found) {
    Machine own = machines.get(key);
    if (own != null) {
      found.add(own);
    }
    stems.values().forEach(under -> under.over(key).forEach(found::addAll));
  }

  /** No less than the indexes for what is free take, if none of them exists yet. */
  long bytesOfIndexes(Gang gang) {
    List<IndexSpec> specs =
        gang.kinds().stream()
            .map(needs -> IndexSpec.of(needs, View.FREE, gang.affinity()))
            .distinct()
            .toList();
    long bytes =
        STEM_BYTES * machines.size() * specs.stream().flatMap(IndexSpec::stems).distinct().count();
    for (IndexSpec spec : specs) {
      Set<Key> keys = spec.eligible().keys();
      bytes +=
          spec.nodeBytes() * Math.min(machines.size(), keys == null ? Long.MAX_VALUE : keys.size());
    }
    return bytes;
  }

  boolean hasIndex(IndexSpec spec) {
    return indexes.containsKey(spec);
  }

  MachineIndex index(IndexSpec spec) {
    MachineIndex index = indexes.computeIfAbsent(spec, this::build);
    index.keep();
    return index;
  }

  private MachineIndex build(IndexSpec spec) {
    spec.stems()
        .filter(stem -> !stems.containsKey(stem))
        .forEach(stem -> {
          PrefixMap<List<Machine>> under = new PrefixMap<>();
          machines.values().forEach(machine -> file(stem, under, machine));
          stems.put(stem, under);
          pools.changeLayout();
        });
    MachineIndex index = new MachineIndex(spec, pools);
    candidates(spec.eligible()).forEach(index::offer);
    return index;
  }

  /** Includes all eligible machines. */
  private Stream<Machine> candidates(Eligible eligible) {
    Set<Key> keys = eligible.keys();
    if (keys != null && keys.size() < machines.size()) {
      return keys.stream().flatMap(key -> Stream.ofNullable(machines.get(key)));
    }
    return eligible.selector().terms().stream()
        .filter(term -> !term.isNegated() && !term.values().isEmpty())
        .map(term ->
            term.values().stream()
                .distinct()
                .flatMap(value -> Stream.ofNullable(byLabel.get(term.label() + "=" + value)))
                .toList())
        .min(Comparator.comparingInt(sets -> sets.stream().mapToInt(Set::size).sum()))
        .map(sets -> sets.stream().flatMap(Set::stream))
        .orElseGet(() -> machines.values().stream());
  }

  void noteTurnover(Key key) {
    Machine machine = machines.get(key);
    if (machine != null) {
      turned.addLast(machine);
      if (turned.size() > TURNED_MAX) {
        turned.removeFirst();
      }
    }
  }

  /** Some machines on which, since {@code time}, as many tasks have ended as they ran. */
  public List<Machine> turnedOverSince(long time) {
    return turned.reversed().stream().filter(machine -> machine.hasTurnedOverSince(time)).toList();
  }

  /** Drops the indexes that were not used since the last sweep. Returns the prefixes it needs. */
  List<Key> sweep() {
    indexes.values().stream().filter(index -> !index.isUsed).forEach(MachineIndex::discard);
    indexes.values().removeIf(index -> !index.isUsed);
    Set<Template> needed = new LinkedHashSet<>();
    for (MachineIndex index : indexes.values()) {
      index.isUsed = false;
      index.refresh();
      index.spec.stems().forEach(needed::add);
    }
    stems.keySet().retainAll(needed);
    pools.changeLayout();
    return Stream.concat(
            prefixes.stream(), needed.stream().flatMap(stem -> stem.roots(prefixes).stream()))
        .toList();
  }

  void discard() {
    indexes.values().forEach(MachineIndex::discard);
  }
}
