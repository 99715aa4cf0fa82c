package dev.ordinal.agent.runtime;

import com.google.common.cache.CacheBuilder;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ordinal.agent.output.PrivateFolders;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the token of each task with a role in a file, and replaces it when a manager sends a new
 * one. A task's folder has a random name in one that only the agent can list, because a process may
 * run as any user. Thread-safe.
 */
public final class RoleFiles {
  static final String TOKEN = "token";
  static final String AUTHORITIES = "ca.pem";

  /** Where containers have their task's folder. */
  static final String IN_CONTAINER = "/run/ordinal-role";

  private static final Logger LOG = LoggerFactory.getLogger(RoleFiles.class);
  private static final String UNLISTABLE = "rwx--x--x";

  private final Path root;
  private final boolean isMounted;

  /** The newest, by the task's ID. A token can arrive just after its task's end, so they expire. */
  private final Map<String, Received> received =
      CacheBuilder.newBuilder()
          .expireAfterWrite(ClusterLimits.TOKEN_MAX.multipliedBy(2))
          .<String, Received>build()
          .asMap();

  private record Received(String token, List<String> store, String authorities, URI manager) {}

  /**
   * Creates nothing yet.
   *
   * @param isMounted whether tasks get their folder as a mount. Every user can read the paths of
   *     mounts, so nobody may then pass through {@code root}
   */
  RoleFiles(Path root, boolean isMounted) {
    this.root = root.toAbsolutePath();
    this.isMounted = isMounted;
  }

  /** Takes the tokens that a manager has sent. Call it before their tasks start. */
  public synchronized void take(PayloadMessage.OfTokens tokens, URI manager) {
    tokens
        .byTask()
        .forEach((arn, token) -> {
          Received newest = new Received(token, tokens.store(), tokens.authorities(), manager);
          received.put(ContainerSettings.id(arn), newest);
          try {
            Optional<Path> folder = folder(arn);
            if (folder.isPresent()) {
              write(folder.get(), newest);
            }
          } catch (IOException e) {
            LOG.atWarn().addKeyValue("task", arn).setCause(e).log("a token cannot be renewed");
          }
        });
  }

  /** Returns the container with the variables of its task's role, whose files then exist. */
  synchronized PayloadMessage.OfContainer equip(
      PayloadMessage.OfTask task, PayloadMessage.OfContainer container) throws StartFailed {
    if (task.role().isEmpty()) {
      return container;
    }
    Received newest = received.get(ContainerSettings.id(task.arn()));
    if (newest == null) {
      throw StartFailed.here("no manager has sent a recent token for the task's role");
    }
    Path folder;
    try {
      Optional<Path> present = folder(task.arn());
      folder = present.isPresent() ? present.get() : create(task.arn());
      write(folder, newest);
    } catch (IOException e) {
      throw StartFailed.here("the token of the task's role cannot be written: " + e);
    }
    RoleVariables variables =
        new RoleVariables(
            task,
            isMounted ? IN_CONTAINER : folder.toString(),
            newest.manager,
            newest.store,
            !newest.authorities.isEmpty());
    PayloadMessage.OfContainer equipped = container;
    for (Map.Entry<String, String> each : variables.beside(container.environment()).entrySet()) {
      equipped = equipped.withVariable(each.getKey(), each.getValue());
    }
    return equipped;
  }

  /** Returns the folder of the task with this ARN. An earlier agent may have created it. */
  Optional<Path> folder(String task) {
    return PrivateFolders.subfolders(parent(task)).stream().findFirst();
  }

  private Path parent(String task) {
    return root.resolve(ContainerSettings.id(task));
  }

  private Path create(String task) throws IOException {
    permit(Files.createDirectories(root), isMounted ? "rwx------" : UNLISTABLE);
    Path parent = permit(Files.createDirectories(parent(task)), UNLISTABLE);
    return permit(Files.createDirectory(parent.resolve(UUID.randomUUID().toString())), "rwxr-xr-x");
  }

  private static void write(Path folder, Received newest) throws IOException {
    replace(folder.resolve(TOKEN), newest.token);
    if (!newest.authorities.isEmpty()) {
      replace(folder.resolve(AUTHORITIES), newest.authorities);
    }
  }

  /** A reader finds the old content or the new one. */
  private static void replace(Path file, String text) throws IOException {
    Path draft = permit(Files.writeString(file.resolveSibling(".new"), text), "rw-r--r--");
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static Path permit(Path path, String permissions) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
  }

  /** Deletes the token of the task with this ARN, whose containers have ended. */
  synchronized void release(String task) {
    received.remove(ContainerSettings.id(task));
    delete(parent(task));
  }

  /** Deletes the tokens that no manager renews, except those of tasks whose IDs are running. */
  synchronized void sweep(Predicate<String> isRunning) {
    for (Path parent : PrivateFolders.subfolders(root)) {
      String id = root.relativize(parent).toString();
      if (!received.containsKey(id) && !isRunning.test(id)) {
        delete(parent);
      }
    }
  }

  private static void delete(Path parent) {
    try {
      if (Files.exists(parent)) {
        MoreFiles.deleteRecursively(parent, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("folder", parent).setCause(e).log("a token cannot be deleted");
    }
  }
}
