package dev.ordinal.agent.runtime;

import dev.ordinal.agent.output.TaskOutput;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs containers. */
public interface ContainerRuntime extends AutoCloseable {
  /** The attributes that tell managers what this runtime can do. Waits until that is known. */
  List<Attribute> capabilities() throws InterruptedException;

  /**
   * Checks the engine and the disk within seconds, and says why no task can run; empty: all is
   * well.
   */
  default Optional<String> impairment() throws InterruptedException {
    return Optional.empty();
  }

  /**
   * Starts something trivial, to learn whether a failed start was the machine's fault. May hang.
   *
   * @param gpu the ID of a GPU to give it
   * @return why that failed; empty: it started, or this runtime cannot make the experiment
   */
  default Optional<String> tryStart(Optional<String> gpu) throws InterruptedException {
    return Optional.empty();
  }

  /** What finds the defects of the machine; empty: tasks need nothing of it. */
  default Optional<HostCheck> hostCheck() {
    return Optional.empty();
  }

  /** Takes the CPU units that the instance offers. Call it before the first task. */
  default void offer(int cpu) {}

  /** Whether its containers keep running without an agent. */
  default boolean outlivesAgent() {
    return false;
  }

  /** Whether the machine of its containers is shutting down. */
  default boolean isShuttingDown() throws InterruptedException {
    return false;
  }

  /** The version of the engine; empty: there is none. */
  default Optional<String> engineVersion() throws InterruptedException {
    return Optional.empty();
  }

  /** What gives tasks their cluster's network and file systems; empty: they get neither. */
  default Optional<DirectoryFollower> directory() {
    return Optional.empty();
  }

  /** What takes the cluster's directory; empty: the agent asks for none. */
  default Optional<Follower> follower() {
    return directory().map(Follower.class::cast);
  }

  /** What gives tasks the tokens of their roles; empty: they run no code that could read one. */
  default Optional<RoleFiles> roleFiles() {
    return Optional.empty();
  }

  /** Returns the place where {@code task} runs. This call creates nothing on the machine. */
  TaskSandbox sandbox(PayloadMessage.OfTask task);

  /** What the containers have written. */
  TaskOutput output();

  /** Deletes what is kept of the ended task with this ARN. Its output and lasting volumes stay. */
  void forget(String task) throws InterruptedException;

  /** Kills and deletes a task that an earlier agent left, and that its manager has given up. */
  default void evict(String task) throws InterruptedException {
    forget(task);
  }

  /** The ARNs of the tasks that stay until they are deleted. */
  default Set<String> keptTasks() throws InterruptedException {
    return Set.of();
  }

  /** Those of {@link #keptTasks} that an agent with this folder has marked as its own. */
  default Set<String> ownTasks() throws InterruptedException {
    return Set.of();
  }

  /** Deletes the files and images that have been unused for long enough. Call it regularly. */
  default void sweep(Instant now) throws InterruptedException {}

  /** Deletes unused images if the disk runs short. Call it often. */
  default void reclaimDisk() throws InterruptedException {}

  /** Stops all running containers, unless they can outlive the agent. */
  @Override
  void close();

  /** A container could not be started. The message begins with the kind of failure. */
  final class StartFailed extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable MachineFault fault;

    public StartFailed(String message) {
      this(message, null);
    }

    /** Creates a failure that needs no experiment, unless {@code fault} is null. */
    public StartFailed(String message, @Nullable MachineFault fault) {
      super(message);
      this.fault = fault;
    }

    /** The machine's fault, if the failure itself shows one. */
    public @Nullable MachineFault fault() {
      return fault;
    }

    /** Creates the failure of a container that may start on another instance. */
    static StartFailed here(String cause) {
      return new StartFailed("CannotStartContainerError: " + cause, MachineFault.MISMATCH);
    }

    static StartFailed because(String cause) {
      return new StartFailed("CannotStartContainerError: " + cause);
    }
  }
}
