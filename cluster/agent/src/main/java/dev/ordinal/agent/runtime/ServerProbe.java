package dev.ordinal.agent.runtime;

import dev.ordinal.agent.life.ServerAnswer;
import dev.ordinal.agent.life.ServerQuestion;
import java.util.function.Consumer;

/** Reaches the servers in one run of a container. */
public interface ServerProbe {
  /**
   * Makes one connection. It may wait until it is interrupted.
   *
   * @param answers gets {@code ACCEPTED} as soon as that holds, and then the server's reaction
   */
  void ask(ServerQuestion question, Consumer<ServerAnswer> answers) throws InterruptedException;
}
