package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.fit.Fit;
import dev.ordinal.placer.fit.Fitting;
import dev.ordinal.placer.fit.Gains;
import dev.ordinal.placer.fit.Gang;
import dev.ordinal.placer.fit.Machine;
import dev.ordinal.placer.fit.MachineIndex;
import dev.ordinal.placer.fit.Pools;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls in their lines, and which of them are to be tried. A parked line is filed under what it
 * lacks. A gain wakes those lines one by one, in their order, and only as long as some of it is
 * left.
 */
final class Lines {

  /** With more machines in a gain, a test is not repeated for each line that it wakes. */
  private static final int REMEASURED_MAX = 16;

  private final Pools pools;
  private final Map<Line.Id, Line> lines = new LinkedHashMap<>();
  private final Set<Line> loading = new LinkedHashSet<>();
  private final NavigableSet<Call> ready = new TreeSet<>(Call.ORDER);
  private final NavigableMap<Call, Line> parked = new TreeMap<>(Call.ORDER);
  private final NavigableMap<Call, Line> seeking = new TreeMap<>(Call.ORDER);

  /** By the key or the index that they wait for. */
  private final Map<Object, NavigableMap<Call, Line>> byLack = new HashMap<>();

  private final Queue<Scan> scans = new PriorityQueue<>(Comparator.comparing(Scan::at, Call.ORDER));
  private long bytes;

  /**
   * A gain on its way through parked lines.
   *
   * @param at it goes on with the line of this head, or the one after it if {@code isDone}
   * @param helps makes the test of whether what is left of the gain may help a line
   */
  private record Scan(
      Call at,
      boolean isDone,
      Supplier<NavigableMap<Call, Line>> lines,
      Supplier<Predicate<Line>> helps) {}

  Lines(Pools pools) {
    this.pools = pools;
  }

  Collection<Line> all() {
    return lines.values();
  }

  Collection<Line> loading() {
    return loading;
  }

  long bytes() {
    return bytes;
  }

  /** It is tried if it is the first of its line, or has a reservation. */
  void join(Call call) {
    Line line = lines.computeIfAbsent(Line.idOf(call), this::begin);
    line.calls.add(call);
    call.line = line;
    if (line.isLoaded && line.calls.getFirst() == call) {
      wake(line);
    }
    if (call.claim != null) {
      wake(call);
    }
  }

  private Line begin(Line.Id id) {
    Line line = new Line(id);
    bytes += line.bytes();
    line.isLoaded = require(line);
    if (!line.isLoaded) {
      loading.add(line);
    }
    return line;
  }

  private boolean require(Line line) {
    return pools.require(line.gang().prefixes(), line.gang().kinds());
  }

  /** Wakes the lines whose pools have been loaded. */
  void checkLoading() {
    for (Line line : List.copyOf(loading)) {
      line.isLoaded = require(line);
      if (line.isLoaded) {
        loading.remove(line);
        wake(line);
        line.calls.stream().filter(call -> call.claim != null).forEach(this::wake);
      }
    }
  }

  /** Marks all that the lines need, so that a sweep of the pools keeps it. */
  void markNeeded() {
    for (Line line : lines.values()) {
      boolean _ = require(line);
      if (line.parking != null) {
        line.parking.indexes().forEach(MachineIndex::keep);
      }
    }
  }

  void leave(Call call) {
    Line line = call.line;
    if (line == null) {
      return;
    }
    call.line = null;
    line.calls.remove(call);
    ready.remove(call);
    Line.Parking parking = line.parking;
    if (line.calls.isEmpty()) {
      unpark(line);
      lines.remove(line.id);
      loading.remove(line);
      bytes -= line.bytes();
    } else if (parking == null && line.isLoaded) {
      ready.add(line.calls.getFirst());
    } else if (parking != null && parking.head() == call) {
      // The call may be parked as the head of another line next.
      unpark(line);
      file(
          line,
          new Line.Parking(
              line.calls.getFirst(), parking.lack(), parking.keys(), parking.indexes()));
    }
  }

  /** The first call of {@code line} has just failed. */
  void park(Line line, Fit.Lack lack) {
    unpark(line);
    Gang gang = line.gang();
    Fitting fitting = new Fitting(pools, gang);
    boolean lacksShared = lack instanceof Fit.LacksShared;
    List<Key> keys =
        lacksShared
            ? gang.shared().stream().flatMap(ask -> ask.candidates().stream()).distinct().toList()
            : List.of();
    List<MachineIndex> indexes =
        lacksShared && line.id.stage() != Line.Stage.HOLDING
            ? List.of()
            : gang.kinds().stream().map(fitting::indexOf).distinct().toList();
    file(line, new Line.Parking(line.calls.getFirst(), lack, keys, indexes));
  }

  private void file(Line line, Line.Parking parking) {
    line.parking = parking;
    parked.put(parking.head(), line);
    if (line.id.stage() == Line.Stage.SEEKING) {
      seeking.put(parking.head(), line);
    }
    lacks(parking)
        .forEach(lack ->
            byLack.computeIfAbsent(lack, _ -> new TreeMap<>(Call.ORDER)).put(parking.head(), line));
  }

  private void unpark(Line line) {
    Line.Parking parking = line.parking;
    if (parking != null) {
      line.parking = null;
      parked.remove(parking.head());
      seeking.remove(parking.head());
      lacks(parking)
          .forEach(lack ->
              byLack.computeIfPresent(
                  lack,
                  (_, all) -> all.remove(parking.head()) != null && all.isEmpty() ? null : all));
    }
  }

  private static Stream<Object> lacks(Line.Parking parking) {
    return Stream.concat(parking.keys().stream(), parking.indexes().stream());
  }

  private void wake(Line line) {
    unpark(line);
    ready.add(line.calls.getFirst());
  }

  /** Has {@code call} tried, whatever becomes of its line. */
  void wake(Call call) {
    if (call.line != null && call.line.isLoaded) {
      ready.add(call);
    }
  }

  void wakeAll() {
    scan(() -> parked, () -> _ -> true);
  }

  /** Wakes the lines to which a reservation of this priority yields. */
  void wakeAbove(int priority) {
    parked.values().stream()
        .takeWhile(line -> line.parked().head().priority > priority)
        .toList()
        .forEach(this::wake);
  }

  void wake(Gains gains) {
    if (parked.isEmpty()) {
      return;
    }
    for (Key key : gains.keys()) {
      scan(() -> waitingFor(key), () -> this::mightMeetShared);
    }
    Map<MachineIndex, List<Machine>> gained = new LinkedHashMap<>();
    for (Machine machine : gains.machines()) {
      MachineIndex.of(machine).stream()
          .filter(byLack::containsKey)
          .forEach(index -> gained.computeIfAbsent(index, _ -> new ArrayList<>()).add(machine));
    }
    gained.forEach((index, machines) -> {
      Predicate<Line> atFirst = mightFit(index, machines);
      scan(
          () -> waitingFor(index),
          () -> machines.size() > REMEASURED_MAX ? atFirst : mightFit(index, machines));
    });
    if (gains.hasRelease()) {
      scan(() -> seeking, () -> _ -> true);
    }
  }

  private boolean mightMeetShared(Line line) {
    return !(line.parked().lack() instanceof Fit.LacksShared(var ask)) || pools.mightMeet(ask);
  }

  private static Predicate<Line> mightFit(MachineIndex index, List<Machine> machines) {
    Predicate<long[]> isReached = index.mightFitOn(machines);
    // The tasks of a gang may be measured by different indexes.
    return line ->
        line.gang().size() == 1
            ? isReached.test(line.gang().tasks().getFirst().thresholds())
            : line.gang().kinds().stream()
                .anyMatch(needs -> index.serves(needs) && isReached.test(needs.thresholds()));
  }

  private NavigableMap<Call, Line> waitingFor(Object lack) {
    return byLack.getOrDefault(lack, Collections.emptyNavigableMap());
  }

  private void scan(Supplier<NavigableMap<Call, Line>> waiting, Supplier<Predicate<Line>> helps) {
    if (!waiting.get().isEmpty()) {
      scans.add(new Scan(waiting.get().firstKey(), false, waiting, helps));
    }
  }

  /** The first call that is to be tried; null if there is none. */
  @Nullable Call next() {
    for (Scan scan; (scan = scans.peek()) != null && isDue(scan); ) {
      advance(scans.remove());
    }
    return ready.pollFirst();
  }

  private boolean isDue(Scan scan) {
    return ready.isEmpty() || Call.ORDER.compare(scan.at, ready.getFirst()) < (scan.isDone ? 0 : 1);
  }

  private void advance(Scan scan) {
    NavigableMap<Call, Line> waiting = scan.lines.get();
    if (waiting.isEmpty()) {
      return;
    }
    Predicate<Line> helps = scan.helps.get();
    for (Line line : waiting.tailMap(scan.at, !scan.isDone).values()) {
      if (helps.test(line)) {
        scans.add(new Scan(line.parked().head(), true, scan.lines, scan.helps));
        wake(line);
        return;
      }
    }
  }

  /** Whether a call is to be tried. */
  boolean hasWork() {
    return !ready.isEmpty() || !scans.isEmpty();
  }
}
