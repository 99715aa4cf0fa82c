package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.chain.Need;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sandbox in which a share runs all its tasks.
 *
 * @param diskMib the size of each folder to which a container can write
 * @param processes the most processes and threads of each container
 * @param runtime the name of a runtime of Docker; null: the engine's default
 */
@Internal
public record Sandbox(int diskMib, int processes, @Nullable String runtime) {
  public static final Sandbox USUAL = new Sandbox(128, 256, null);

  /** The attribute of a task that has the {@link #text} of the sandbox that it was placed for. */
  public static final String ATTRIBUTE = "ordinal.sandbox";

  private static final Pattern RUNTIME = Pattern.compile("\\w[\\w.-]{0,63}");
  private static final Pattern TEXT =
      Pattern.compile("disk=(\\d+) processes=(\\d+)(?: runtime=(.+))?");

  public Sandbox {
    if (diskMib < 1 || processes < 1 || processes > Confinement.PROCESSES_MAX) {
      throw new IllegalArgumentException(
          "a sandbox has at least 1 MiB of disk, and 1 to %d processes, not %d MiB and %d"
              .formatted(Confinement.PROCESSES_MAX, diskMib, processes));
    } else if (runtime != null && !isRuntime(runtime)) {
      throw new IllegalArgumentException(
          "a runtime has a name from 'docker info', such as runsc, not '%s'".formatted(runtime));
    }
  }

  /** Whether a sandbox can name this runtime. */
  public static boolean isRuntime(String name) {
    return RUNTIME.matcher(name).matches();
  }

  /** Returns the sandbox that a task was placed for. Its agent gets no other. */
  public static Optional<Sandbox> of(Task task) {
    return task.setup().attributes().stream()
        .filter(each -> each.name().equals(ATTRIBUTE))
        .flatMap(each -> TEXT.matcher(String.valueOf(each.value())).results())
        .map(parts ->
            new Sandbox(
                Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)), parts.group(3)))
        .findFirst();
  }

  /** Whether it gives a task no more than {@code other} does. */
  public boolean isWithin(Sandbox other) {
    return diskMib <= other.diskMib
        && processes <= other.processes
        && Objects.equals(runtime, other.runtime);
  }

  public String text() {
    return "disk="
        + diskMib
        + " processes="
        + processes
        + (runtime == null ? "" : " runtime=" + runtime);
  }

  /**
   * Returns the mount options of a writable folder. A task may compile a program there, and run it.
   */
  public String folderOptions() {
    return "exec,nosuid,nodev,mode=1777,size=" + diskMib + "m";
  }

  /** Returns the setup of a task that is placed for this sandbox. */
  public TaskSetup mark(TaskSetup setup) {
    return setup.withAttributes(
        Stream.concat(setup.attributes().stream(), Stream.of(Attribute.of(ATTRIBUTE, text())))
            .toList());
  }

  /** The attributes of an instance that can enforce it. */
  private List<String> capabilities() {
    return runtime == null
        ? List.of(Capabilities.SANDBOX)
        : List.of(Capabilities.SANDBOX, Capabilities.runtime(runtime));
  }

  /** Returns the first attribute that an instance lacks to enforce it. */
  public Optional<String> lackOf(ContainerInstance instance) {
    return capabilities().stream().filter(name -> !instance.has(name)).findFirst();
  }

  /**
   * Returns a definition whose tasks go only where it is enforced. A second call changes nothing.
   */
  public TaskDefinition applyTo(TaskDefinition definition) {
    return definition.requiring(capabilities());
  }

  /** The same for a need. */
  public Need applyTo(Need need) {
    List<String> all =
        Stream.concat(need.attributes().stream(), capabilities().stream()).distinct().toList();
    return new Need(
        need.cpu(), need.memory(), need.ports(), all, need.gpu(), need.containerAttributes());
  }
}
