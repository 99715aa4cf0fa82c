package dev.ordinal.node;

import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.programs.NodePrograms;
import dev.ordinal.node.service.RunFiles;
import dev.ordinal.terminal.Verb;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordinal node programs}. Exit code 0 tells the supervisor to stop the replica too. */
@Command(
    name = "programs",
    hidden = true,
    description = "Runs the programs of a node without its replica. 'node run' starts it.")
final class ProgramsVerb extends Verb {
  @Mixin private NodeDirOption dir = new NodeDirOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    NodePrograms programs = new NodePrograms(dir.folder());
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(programs::close));
    // A machine that was removed while it was down never gets through its start.
    var ended = programs.removal().thenAcceptAsync(this::end, Thread::startVirtualThread);
    if (programs.start()) {
      new RunFiles(dir.folder().dir()).markReady();
      out().println("ready");
    }
    ended.join();
    return 0;
  }

  private void end(String why) {
    out().println(why);
    System.exit(0);
  }
}
