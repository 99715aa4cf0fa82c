package dev.ordinal.testkit.store;

import dev.ordinal.client.Lease;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The network between one process and the store, with its faults. */
final class StoreLink {

  private static final long LATENCY_NANOS_MIN = 100_000;
  private static final long LATENCY_NANOS_MAX = 1_000_000;

  /** One message in this many is slower by the same factor, which lets others overtake it. */
  private static final int SLOW = 16;

  private final EventLoop loop;
  private final SimulatedProcess process;
  private final StoreService service;
  private final RandomGenerator random;
  private final Set<SimulatedCall<?, ?>> calls = new LinkedHashSet<>();
  private final Set<Long> leases = new LinkedHashSet<>();
  private final List<Lease> keptAlive = new ArrayList<>();
  private final List<Runnable> delayedFeeds = new ArrayList<>();

  /** For each answer to lose, how long the process is cut off afterwards. */
  private final Deque<Duration> answersToLose = new ArrayDeque<>();

  private int cuts;
  private int mirrorDelays;

  StoreLink(EventLoop loop, SimulatedProcess process, StoreService service) {
    this.loop = loop;
    this.process = process;
    this.service = service;
    this.random = loop.newRandom();
  }

  SimulatedProcess process() {
    return process;
  }

  StoreService service() {
    return service;
  }

  /** The leases that this process was granted. Some may have ended. */
  Set<Long> leases() {
    return leases;
  }

  void keepsAlive(Lease lease) {
    keptAlive.removeIf(each -> !each.isHeld());
    keptAlive.add(lease);
  }

  /** The leases whose keep-alives would reach the store now. */
  Stream<Long> renewable() {
    return isCutOff() || process.isFrozen()
        ? Stream.of()
        : keptAlive.stream().filter(Lease::isHeld).map(Lease::id);
  }

  void opened(SimulatedCall<?, ?> call) {
    calls.add(call);
  }

  void ended(SimulatedCall<?, ?> call) {
    calls.remove(call);
  }

  /** Lets a message arrive, not before the one that is due at {@code afterNanos}. Returns when. */
  long send(long afterNanos, Runnable arrival) {
    long latency =
        random.nextLong(LATENCY_NANOS_MIN, LATENCY_NANOS_MAX)
            * (random.nextInt(SLOW) == 0 ? SLOW : 1);
    long now = process.nanoTime();
    long due = Math.max(afterNanos, now + latency);
    loop.world().schedule(Duration.ofNanos(due - now), arrival);
    return due;
  }

  void resetCalls() {
    List.copyOf(calls).forEach(SimulatedCall::reset);
  }

  boolean isCutOff() {
    return cuts > 0;
  }

  void cutOff(Duration duration) {
    loop.fault(
        duration,
        () -> {
          cuts--;
          calls.stream()
              .filter(SimulatedCall::hasLostMessage)
              .toList()
              .forEach(SimulatedCall::reset);
        });
    cuts++;
  }

  void loseNextAnswer(Duration thenCutOff) {
    answersToLose.add(thenCutOff);
  }

  /** The store has committed work for this process, and is about to answer. */
  void committed() {
    if (!answersToLose.isEmpty()) {
      cutOff(answersToLose.remove());
    }
  }

  void delayMirrors(Duration duration) {
    loop.fault(
        duration,
        () -> {
          mirrorDelays--;
          delayedFeeds.forEach(this::feed);
          delayedFeeds.clear();
        });
    mirrorDelays++;
  }

  /** Runs {@code pump} as soon as mirrors may get news. */
  void feed(Runnable pump) {
    loop.world()
        .execute(() -> {
          if (mirrorDelays > 0) {
            delayedFeeds.add(pump);
          } else {
            pump.run();
          }
        });
  }
}
