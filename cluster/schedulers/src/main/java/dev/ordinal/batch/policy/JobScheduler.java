package dev.ordinal.batch.policy;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs a {@link JobPolicy} as a program. Any number of copies may run. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public final class JobScheduler implements Callable<Integer> {
  private final String name;
  private final JobPolicy policy;

  @Mixin private ManagerOptions managers = new ManagerOptions();

  private JobScheduler(String name, JobPolicy policy) {
    this.name = name;
    this.policy = policy;
  }

  /**
   * Places the jobs that name this scheduler, until the process is ended. An exception of the
   * policy, a malformed plan or a missing right ends it too.
   *
   * @param arguments the options that find a manager, as for {@code ordinal cluster tasks}
   */
  public static void run(String name, JobPolicy policy, String... arguments) {
    FatalErrors.endTheProcess();
    System.exit(
        CommandLines.of(new JobScheduler(name, policy), new PlainErrors())
            .setCommandName(name)
            .execute(arguments));
  }

  @Internal
  @Override
  public Integer call() throws InterruptedException {
    try (RemoteCluster cluster = managers.connect()) {
      PolicyLoop loop = new PolicyLoop(cluster.client(), cluster.name(), name, policy);
      loop.step();
      IO.println("%s schedules in the cluster %s".formatted(name, cluster.name()));
      while (!Thread.interrupted()) {
        loop.step();
      }
      return 0;
    }
  }
}
