package dev.ordinal.agent.runtime;

import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Another user than the agent's, as whom a process runs.
 *
 * <p>The programs before the switch run as root, and would obey variables such as {@code
 * LD_PRELOAD}. So they get each variable wrapped in one with a neutral name, and {@code env}
 * unwraps them after the switch. No value is on a command line, where other users could read it.
 *
 * @param prefix the command that switches to the user, and then executes its arguments
 */
record ProcessUser(List<String> prefix, int groupId) {
  private static final String WRAPPER = "ORDINAL_VARIABLE_";

  /** The variables that {@link #unwrap(int, String)} restores. */
  static Map<String, String> wrap(Map<String, String> variables) {
    Map<String, String> wrapped = new HashMap<>();
    variables.forEach((name, value) -> wrapped.put(WRAPPER + wrapped.size(), name + "=" + value));
    return wrapped;
  }

  /** The words before {@code program} that unwrap that many variables. */
  static List<String> unwrap(int variables, String program) {
    List<String> words = new ArrayList<>(unwrap(variables));
    if (program.contains("=")) { // env would take it for a variable.
      words.addAll(List.of(HostPrograms.find("nice").orElse("nice"), "-n", "0"));
    }
    return words;
  }

  private static List<String> unwrap(int variables) {
    StringBuilder arguments = new StringBuilder("-i --");
    for (int i = 0; i < variables; i++) {
      arguments.append(" ${").append(WRAPPER).append(i).append('}');
    }
    return List.of(HostPrograms.find("env").orElse("env"), "-S", arguments.toString());
  }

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
    List<String> showGroup = List.of(HostPrograms.find("id").orElse("id"), "-g");
    String groupId =
        HostPrograms.run(Stream.of(prefix, unwrap(0), showGroup).flatMap(List::stream).toList());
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
