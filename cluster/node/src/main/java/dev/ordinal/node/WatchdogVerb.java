package dev.ordinal.node;

import dev.ordinal.agent.AgentOptions;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.terminal.Verb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordinal node watchdog}. */
@Command(
    name = "watchdog",
    hidden = true,
    description = "Enforces lost-after while the agent is silent. 'node run' starts it.")
final class WatchdogVerb extends Verb {
  @Mixin private NodeDirOption dir = new NodeDirOption();

  @Override
  public Integer call() throws InterruptedException {
    AgentOptions.parse(dir.folder().settings().agentOptions()).watchdog(dir.folder().agent()).run();
    return 0;
  }
}
