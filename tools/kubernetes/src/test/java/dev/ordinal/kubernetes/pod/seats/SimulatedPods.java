package dev.ordinal.kubernetes.pod.seats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kubernetes.pod.seats.Occupant.Assignment;
import dev.ordinal.kubernetes.pod.seats.Occupant.Condition;
import dev.ordinal.kubernetes.pod.seats.Occupant.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pods around one Lease, with a model of their stores. A pod reads in one step and writes in a
 * later one, so writes conflict, come late, and lose their answers.
 */
final class SimulatedPods {
  private static final long TICK = Duration.ofMillis(250).toNanos();

  private final Random random;
  private final List<Pod> pods = new ArrayList<>();
  private final Set<String> founded = new HashSet<>();

  /** The disk that votes as each node of each epoch. */
  private final Map<String, Disk> voters = new HashMap<>();

  private Seating seating = Seating.EMPTY;
  private long version;
  private long now;
  private int names;

  private record Disk(Pod pod, int serial) {}

  private record Write(Seating seating, long version, long began) {}

  static final class Pod {
    final String address;
    final Occupant occupant;
    Optional<String> problem = Optional.empty();
    Optional<Assignment> replica = Optional.empty();
    boolean isCutOff;
    boolean hasFailed;
    boolean losesAnswers;
    long wakesAt;
    long admitsUntil;
    private @Nullable Write write;

    Pod(String address, Occupant occupant) {
      this.address = address;
      this.occupant = occupant;
    }
  }

  SimulatedPods(long seed) {
    random = new Random(seed);
  }

  List<Pod> pods() {
    return List.copyOf(pods);
  }

  Seating seating() {
    return seating;
  }

  String epoch() {
    return seating.epoch();
  }

  List<Pod> admitting() {
    return pods.stream().filter(pod -> now < pod.admitsUntil).toList();
  }

  void add(String address) {
    pods.add(new Pod(address, new Occupant(name(), address, this::name)));
  }

  void fillUp() {
    while (pods.size() < Seating.SEATS) {
      add(name());
    }
  }

  private String name() {
    return "n" + ++names;
  }

  void end(Pod pod, boolean gracefully) {
    pods.remove(pod);
    if (gracefully) {
      seating = pod.occupant.leaving(seating);
      version++;
    }
  }

  /** One random fault, and some time. Kubernetes replaces pods that it only believes to be gone. */
  void harm() {
    fillUp();
    Pod pod = pods.get(random.nextInt(pods.size()));
    switch (random.nextInt(8)) {
      case 0 -> end(pod, random.nextBoolean());
      case 1 -> {
        end(pod, false);
        add(pod.address);
      }
      case 2 -> pod.isCutOff = !pod.isCutOff;
      case 3 -> pod.wakesAt = now + random.nextInt(160) * TICK;
      case 4 -> pod.hasFailed = true;
      case 5 -> pod.losesAnswers = !pod.losesAnswers;
      case 6 -> add(name());
      default -> {
        pods.forEach(each -> each.isCutOff = true);
        List.of(name(), name(), name()).forEach(this::add);
      }
    }
    while (pods.size() > 7) {
      end(pods.getFirst(), false);
    }
    run(Duration.ofSeconds(random.nextInt(25)));
  }

  void heal() {
    while (pods.size() > Seating.SEATS) {
      end(pods.get(random.nextInt(pods.size())), false);
    }
    fillUp();
    for (Pod pod : pods) {
      pod.isCutOff = false;
      pod.losesAnswers = false;
    }
  }

  void run(Duration time) {
    for (long end = now + time.toNanos(); now < end; now += TICK) {
      for (Pod pod : pods) {
        if (now >= pod.wakesAt && random.nextBoolean()) {
          act(pod);
          assertThat(
                  admitting().stream().map(each -> each.replica.orElseThrow().epoch()).distinct())
              .as("the stores that admit")
              .isSubsetOf(epoch());
        }
      }
    }
  }

  private void act(Pod pod) {
    Write write = pod.write;
    pod.write = null;
    if (pod.isCutOff) {
      pod.occupant.lostContact();
    } else if (write == null) {
      read(pod);
    } else if (write.version() == version) {
      if (!write.seating().equals(seating)) {
        seating = write.seating();
        version++;
      }
      if (pod.problem.isEmpty() && !pod.losesAnswers) {
        pod.admitsUntil = write.began() + Occupant.TERM.toNanos();
      }
      pod.wakesAt = now + 6 * TICK;
    }
  }

  private void read(Pod pod) {
    Step step = pod.occupant.next(seating, condition(pod), now);
    pod.problem = step.problem();
    if (pod.problem.isPresent()) {
      pod.admitsUntil = 0;
    }
    if (!step.replica().equals(pod.replica)) {
      pod.admitsUntil = 0;
      pod.hasFailed = false;
      pod.replica = step.replica();
      pod.replica.filter(Assignment::founds).ifPresent(replica -> found(pod, replica));
    }
    pod.write = new Write(step.write(), version, now);
  }

  private void found(Pod pod, Assignment replica) {
    String member = replica.epoch() + "/" + replica.node();
    assertThat(founded.add(member)).as("%s has one founding disk", member).isTrue();
    voters.putIfAbsent(member, new Disk(pod, replica.serial()));
  }

  /** A store with a majority lets a new disk replace one that no longer runs. */
  private Condition condition(Pod pod) {
    if (pod.hasFailed || pod.replica.isEmpty()) {
      return Condition.FAILED;
    }
    Assignment replica = pod.replica.orElseThrow();
    String prefix = replica.epoch() + "/";
    if (List.of(1, 2, 3).stream().filter(node -> runs(voters.get(prefix + node))).count() < 2) {
      return Condition.UNSOUND;
    }
    Disk own = new Disk(pod, replica.serial());
    Disk voter = voters.compute(prefix + replica.node(), (_, old) -> runs(old) ? old : own);
    return own.equals(voter) ? Condition.SOUND : Condition.UNSOUND;
  }

  private boolean runs(@Nullable Disk disk) {
    return disk != null
        && pods.contains(disk.pod())
        && !disk.pod().hasFailed
        && disk.pod().replica.filter(replica -> replica.serial() == disk.serial()).isPresent();
  }
}
