package dev.ordinal.manager.protocol;

import dev.ordinal.manager.model.EcsException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Opens a channel that runs a command in a container. {@code ExecMessage}s follow.
 *
 * @param task from a caller, the name of a task or service; to an agent, the task's ARN
 * @param container null: the task's only one; an agent is always told the name
 * @param command a program and its arguments
 * @param terminal null: the command gets pipes
 */
public record ExecRequest(
    String cluster,
    String task,
    @Nullable String container,
    List<String> command,
    @Nullable Terminal terminal) {
  /** The kind of the channel. */
  public static final String KIND = "exec";

  /** The most characters of a command, so that its audit line is complete. */
  public static final int COMMAND_CHARS_MAX = 16_384;

  public ExecRequest {
    if (cluster == null || task == null || command == null || command.isEmpty()) {
      throw EcsException.client(
          "A request to run a command needs a cluster, a task and a command.");
    }
    command = List.copyOf(command);
    int chars = command.stream().mapToInt(word -> word.length() + 1).sum() - 1;
    if (chars > COMMAND_CHARS_MAX) {
      throw EcsException.client(
          "A command has up to %d characters, not %d. Send a script to the input of sh.",
          COMMAND_CHARS_MAX, chars);
    }
    if (command.getFirst().isEmpty() || command.stream().anyMatch(word -> word.indexOf(0) >= 0)) {
      throw EcsException.client("A command begins with a program, and has no zero byte.");
    }
  }

  /**
   * The caller's terminal.
   *
   * @param type the value of the variable {@code TERM}
   */
  public record Terminal(String type, TerminalSize size) {
    public Terminal {
      if (size == null || type == null || !type.matches("[\\w.+-]{1,64}")) {
        throw EcsException.client("A terminal has a size and a type like xterm, not '%s'.", type);
      }
    }
  }
}
