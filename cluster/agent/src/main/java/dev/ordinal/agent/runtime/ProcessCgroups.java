package dev.ordinal.agent.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts each process into a cgroup of its own, below that of the agent. The kernel then lists and
 * kills its descendants. These cgroups have no controllers, and so limit nothing.
 */
final class ProcessCgroups implements ProcessTag.Source {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessCgroups.class);

  /** Where cgroup v2 is mounted: alone, or beside v1. */
  private static final List<String> MOUNTS = List.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified");

  private static final String OWN = "0::";
  private static final String NAME = "ordinal-processes-";
  private static final Pattern GROUP =
      Pattern.compile("/sys/fs/cgroup/(?!.*\\.\\./)(\\p{Print}*/)?" + NAME + "[-0-9a-f]{36}/\\d+");

  private static final String MEMBERS = "cgroup.procs";

  /** Linux has it since 5.14. */
  private static final String KILL = "cgroup.kill";

  private static final int REMOVALS_MAX = 10;
  private static final Duration FIRST_PAUSE = Duration.ofMillis(1);

  /** Other shells add variables. */
  private static final Optional<String> DASH = HostPrograms.find("dash");

  private static final Pattern KEPT_BY_DASH =
      Pattern.compile("(?!(IFS|LINENO|OLDPWD|OPTIND|PPID|PS\\d|PWD|_)$)[A-Za-z_]\\w*");

  /** The process joins by itself, so it cannot start another one before. */
  private static final String JOIN = "echo 0 >\"$0\" && unset PWD && exec \"$@\"";

  /** A process that has not joined yet finds its cgroup gone, and exits. */
  private static final String WATCHDOG =
      """
      trap '' HUP INT TERM
      read -r _
      for pause in 0 0 1 1 2 4 8 16; do
        [ -d "$1" ] || break
        sleep $pause
        echo 1 >"$1/cgroup.kill"
        find "$1" -depth -type d -exec rmdir {} +
      done
      """;

  private final Path parent;
  private long count;

  private ProcessCgroups(Path parent) {
    this.parent = parent;
  }

  /** Empty: this agent may not make cgroups, or the kernel cannot kill them. */
  static Optional<ProcessTag.Source> find() throws InterruptedException {
    try {
      ProcessCgroups cgroups = new ProcessCgroups(own().resolve(NAME + UUID.randomUUID()));
      try {
        Group trial = cgroups.next();
        List<String> command = new ArrayList<>(trial.prefix());
        command.addAll(ProcessUser.unwrap(0, "true"));
        command.add("true");
        String _ = HostPrograms.run(command);
        return Files.isWritable(trial.folder().resolve(KILL))
            ? Optional.of(cgroups)
            : Optional.empty();
      } finally {
        boolean _ = remove(cgroups.parent.toFile());
      }
    } catch (IOException refused) {
      LOG.atDebug().setCause(refused).log("processes get no cgroups");
      return Optional.empty();
    }
  }

  private static Path own() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
        .filter(line -> line.startsWith(OWN))
        .flatMap(line -> MOUNTS.stream().map(mount -> Path.of(mount, line.substring(OWN.length()))))
        .filter(group -> Files.exists(group.resolve("cgroup.controllers")))
        .findFirst()
        .orElseThrow(() -> new IOException("cgroup v2 is not mounted"));
  }

  static Optional<ProcessTag> parse(String text) {
    return GROUP.matcher(text).matches() ? Optional.of(new Group(Path.of(text))) : Optional.empty();
  }

  @Override
  public Group next() throws IOException {
    return new Group(Files.createDirectories(parent.resolve(Long.toString(++count))));
  }

  @Override
  public List<String> watchdog() {
    return List.of("/bin/sh", "-c", WATCHDOG, "watchdog", parent.toString());
  }

  /** Removes a cgroup with those that a task has made in it; false: a process is left. */
  private static boolean remove(File group) {
    if (group.delete()) {
      return true;
    }
    for (File inner : Objects.requireNonNullElse(group.listFiles(File::isDirectory), new File[0])) {
      boolean _ = remove(inner);
    }
    return group.delete() || !group.exists();
  }

  /** One cgroup. */
  record Group(Path folder) implements ProcessTag {
    @Override
    public List<String> prefix() {
      return List.of(DASH.orElse("/bin/sh"), "-c", JOIN, folder.resolve(MEMBERS).toString());
    }

    @Override
    public boolean keeps(Set<String> variables) {
      return DASH.isPresent() && variables.stream().allMatch(KEPT_BY_DASH.asMatchPredicate());
    }

    @Override
    public List<ProcessHandle> processes() {
      return ids().stream().flatMap(id -> ProcessHandle.of(id).stream()).toList();
    }

    @Override
    public Optional<Long> cpuNanos() {
      try {
        return Optional.of(new CgroupCounters.V2(folder).cpuNanos());
      } catch (IOException removed) {
        return Optional.empty();
      }
    }

    @Override
    public List<Long> ids() {
      try {
        return KernelFile.read(folder.resolve(MEMBERS)).text().lines().map(Long::valueOf).toList();
      } catch (IOException removed) {
        return List.of();
      }
    }

    /**
     * Mostly the cgroup is empty. One whose processes hang in the kernel is left to the watchdog.
     */
    @Override
    public void kill() {
      for (int round = 0; round < REMOVALS_MAX && !remove(folder.toFile()); round++) {
        // An interrupt would close a channel before it has written.
        try (OutputStream order = new FileOutputStream(folder.resolve(KILL).toFile())) {
          order.write('1');
        } catch (IOException e) {
          LOG.atDebug().setCause(e).log("another thread has removed the cgroup");
        }
        Uninterruptibles.sleepUninterruptibly(FIRST_PAUSE.multipliedBy(1L << round));
      }
    }

    /** The list of members hides a process that has begun to exit. */
    @Override
    public boolean isGone() {
      try {
        return KernelFile.read(folder.resolve("cgroup.events")).number("populated ") == 0;
      } catch (IOException removed) {
        return true;
      }
    }

    @Override
    public String text() {
      return folder.toString();
    }
  }
}
