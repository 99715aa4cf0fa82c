package dev.ordinal.agent.runtime;

import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Another user than the agent's, as whom a process runs.
 *
 * @param prefix the command that switches to the user, and then executes its arguments
 */
record ProcessUser(List<String> prefix, int groupId) {
  /**
   * Resolves a container's {@code user}, and tries it out.
   *
   * @param text {@code USER} or {@code USER:GROUP}, each a name or a number
   * @return empty: it is the agent's own user
   */
  static Optional<ProcessUser> of(String text) throws StartFailed, InterruptedException {
    try {
      return resolve(List.of(text.split(":", 2)));
    } catch (IOException | NumberFormatException e) {
      throw StartFailed.because(
          "user '%s' cannot be used: %s. It must exist on the instance, and the agent must be root"
              .formatted(text, e.getMessage()));
    }
  }

  private static Optional<ProcessUser> resolve(List<String> parts)
      throws IOException, InterruptedException {
    String user = parts.getFirst();
    String userId = user.matches("\\d+") ? user : HostPrograms.run(List.of("id", "-u", "--", user));
    boolean hasGroup = parts.size() > 1;
    if (userId.equals(HostPrograms.run(List.of("id", "-u")))
        && (!hasGroup || isOwnGroup(parts.getLast()))) {
      return Optional.empty();
    }
    Optional<String> usual = hasGroup ? Optional.empty() : primaryGroup(user);
    List<String> prefix =
        List.of(
            HostPrograms.find("setpriv").orElse("setpriv"),
            "--reuid=" + userId,
            "--regid=" + (hasGroup ? parts.getLast() : usual.orElse(userId)),
            usual.isPresent() ? "--init-groups" : "--clear-groups",
            "--");
    String groupId =
        HostPrograms.run(Stream.concat(prefix.stream(), Stream.of("id", "-g")).toList());
    return Optional.of(new ProcessUser(prefix, Integer.parseUnsignedInt(groupId)));
  }

  private static boolean isOwnGroup(String group) throws IOException, InterruptedException {
    return group.equals(HostPrograms.run(List.of("id", group.matches("\\d+") ? "-g" : "-gn")));
  }

  /** Empty: the user is a number without an account. */
  private static Optional<String> primaryGroup(String user) throws InterruptedException {
    try {
      return Optional.of(HostPrograms.run(List.of("id", "-g", "--", user)));
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }
}
