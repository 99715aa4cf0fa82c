package dev.ordinal.agent.runtime;

import com.google.common.collect.Maps;
import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.network.DeadMount;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.MountDetails;
import dev.ordinal.manager.network.Provisions;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which file systems the machine can provide, and which tasks have lost a volume. The two
 * differ: a container keeps the mount that it has started with, whatever the machine has now.
 */
public final class MountChecks {
  private static final Duration FOLDER_PAUSE = Duration.ofSeconds(5);
  private static final Duration TRIAL_PAUSE = Duration.ofSeconds(30);
  private static final Duration TASK_PAUSE = Duration.ofSeconds(10);

  /**
   * A task's mount must fail for this long. It exceeds {@link #TRIAL_PAUSE}, so that all machines
   * have noticed a dead server before any task leaves for one of them.
   */
  private static final Duration GRACE = Duration.ofSeconds(40);

  /** The end of a failed container waits so long for a check. */
  private static final Duration VERDICT_MAX = Duration.ofSeconds(10);

  private final Host host;
  private final Sources sources;
  private final Runnable onResult;

  /** By the fingerprint of the source. */
  private final Map<String, MountProbe> ofMachine = new ConcurrentSkipListMap<>();

  private final Queue<Watch> watches = new ConcurrentLinkedQueue<>();

  /** Checks whether a new task could use a file system. It may block. */
  public interface Sources {
    Finding check(String id, FileSource source) throws Exception;
  }

  /**
   * A lasting volume of a container.
   *
   * @param fileSystem null: it has none
   * @param inside looks at it as the container does
   * @param outside looks at its source on the machine
   */
  public record Mount(
      String volume,
      @Nullable String fileSystem,
      Callable<Finding> inside,
      Callable<Finding> outside) {}

  /**
   * @param onResult runs when a check of the machine has ended
   */
  public MountChecks(Host host, Sources sources, Runnable onResult) {
    this.host = host;
    this.sources = sources;
    this.onResult = onResult;
  }

  /** Collects results, and begins the checks that are due. For one thread, and never blocks. */
  public void advance(Map<String, FileSource> fileSystems) {
    ofMachine
        .keySet()
        .retainAll(fileSystems.values().stream().map(FileSource::fingerprint).toList());
    fileSystems.forEach((id, source) ->
        ofMachine
            .computeIfAbsent(
                source.fingerprint(),
                _ ->
                    new MountProbe(
                        host,
                        source.server() == null ? FOLDER_PAUSE : TRIAL_PAUSE,
                        () -> sources.check(id, source),
                        onResult))
            .advance());
    watches.forEach(watch -> watch.mounts.forEach(Watched::advance));
  }

  /** Adds the findings to the failures that a report has. For the thread of {@link #advance}. */
  public MachineReport addTo(MachineReport report) {
    SortedMap<String, String> failed = new TreeMap<>(report.failedMounts());
    List<String> passed = new ArrayList<>();
    ofMachine.forEach((source, probe) ->
        probe
            .finding()
            .ifPresent(found -> {
              if (found.is(Finding.State.BROKEN)) {
                failed.put(source, found.why());
              } else {
                passed.add(source);
              }
            }));
    SortedMap<String, DeadMount> dead = new TreeMap<>();
    for (Watch watch : watches) {
      watch.mounts.forEach(each -> each.dead().ifPresent(one -> dead.putIfAbsent(watch.task, one)));
    }
    return report.with(
        passed,
        failed,
        new MountDetails(
            having(Finding.State.MOUNTED),
            having(Finding.State.PLAIN),
            List.copyOf(Maps.filterValues(ofMachine, MountProbe::hasFailedLately).keySet()),
            dead));
  }

  private List<String> having(Finding.State state) {
    return List.copyOf(Maps.filterValues(ofMachine, each -> each.finds(state)).keySet());
  }

  /** Checks the mounts of a running container until the result is closed. */
  public Watch watch(PayloadMessage.OfTask task, List<Mount> mounts) {
    Watch watch = new Watch(task, mounts);
    if (!mounts.isEmpty()) {
      watches.add(watch);
    }
    return watch;
  }

  /** The mounts of one run of a container. */
  public final class Watch implements AutoCloseable {
    private final String task;
    private final List<Watched> mounts;

    private Watch(PayloadMessage.OfTask of, List<Mount> all) {
      this.task = ContainerSettings.id(of.arn());
      this.mounts = all.stream().map(each -> new Watched(each, of.provisions())).toList();
    }

    /** Blames the machine for a program's failure if one of its mounts is dead now. */
    public ContainerExit judge(ContainerExit exit) throws InterruptedException {
      if (!exit.isOwn() || exit.reason() != null || Objects.equals(exit.code(), 0)) {
        return exit;
      }
      for (Watched each : mounts) {
        Optional<String> why = each.failureNow();
        if (why.isPresent()) {
          String reason =
              "VolumeLostError: the volume %s has failed: %s"
                  .formatted(each.mount.volume(), why.get());
          return new ContainerExit(
              exit.code(), reason, exit.ranMillis(), MachineFault.MISMATCH, false);
        }
      }
      return exit;
    }

    @Override
    public void close() {
      watches.remove(this);
    }
  }

  private final class Watched {
    private final Mount mount;
    private final @Nullable FileSource source;
    private final MountProbe inside;
    private final MountProbe outside;
    private volatile Optional<String> failure = Optional.empty();
    private long failsSinceNanos;

    Watched(Mount mount, Provisions provisions) {
      String id = mount.fileSystem();
      this.mount = mount;
      this.source = id == null ? null : provisions.fileSystems().get(id);
      this.inside = new MountProbe(host, TASK_PAUSE, mount.inside(), () -> {});
      this.outside = new MountProbe(host, TASK_PAUSE, mount.outside(), () -> {});
    }

    /** An agent that may not look into containers takes the machine's view for theirs. */
    void advance() {
      inside.advance();
      boolean isBlind = inside.finds(Finding.State.UNKNOWN);
      if (source == null && (isBlind || inside.finds(Finding.State.BROKEN))) {
        outside.advance();
      }
      MountProbe other = source == null ? outside : ofMachine.get(source.fingerprint());
      if (failure.isEmpty()) {
        failsSinceNanos = host.nanoTime();
      }
      failure = why((isBlind && other != null ? other : inside).finding());
    }

    Optional<DeadMount> dead() {
      return failure
          .filter(_ -> host.nanoTime() - failsSinceNanos >= GRACE.toNanos())
          .map(why ->
              source == null
                  ? new DeadMount(mount.volume(), null, why, outside.finds(Finding.State.MOUNTED))
                  : new DeadMount(mount.volume(), mount.fileSystem(), why, false));
    }

    /** A program meets an error before the next check does. A slow check proves nothing. */
    Optional<String> failureNow() throws InterruptedException {
      String id = mount.fileSystem();
      FileSource known = source;
      Callable<Finding> check =
          id == null || known == null ? mount.outside() : () -> sources.check(id, known);
      Optional<String> last = failure;
      return last.isPresent() ? last : why(MountProbe.once(host, VERDICT_MAX, check));
    }
  }

  private static Optional<String> why(Optional<Finding> finding) {
    return finding.filter(each -> each.is(Finding.State.BROKEN)).map(Finding::why);
  }
}
