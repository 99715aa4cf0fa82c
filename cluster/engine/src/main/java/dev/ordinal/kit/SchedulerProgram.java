package dev.ordinal.kit;

import dev.ordinal.manager.program.ClusterOptions;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Verb;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs a scheduler as a program, with the options that every scheduler needs. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public final class SchedulerProgram implements Callable<Integer> {
  private final String name;
  private final Function<List<String>, Policy> policy;

  @Parameters(
      paramLabel = "WORD",
      arity = "0..*",
      description = "Arguments of the scheduler itself.")
  private List<String> words = List.of();

  @Mixin private ClusterOptions store = new ClusterOptions();
  @Mixin private RealmOptions realm = new RealmOptions();

  private SchedulerProgram(String name, Function<List<String>, Policy> policy) {
    this.name = name;
    this.policy = policy;
  }

  /**
   * Schedules until it is interrupted, then ends the process.
   *
   * @param policy creates the policy from those {@code arguments} that are not options. Its {@link
   *     IllegalArgumentException} is printed in one line
   */
  public static void run(String name, Function<List<String>, Policy> policy, String... arguments) {
    FatalErrors.endTheProcess();
    System.exit(
        CommandLines.of(new SchedulerProgram(name, policy), new PlainErrors())
            .setCommandName(name)
            .execute(arguments));
  }

  @Override
  public Integer call() throws InterruptedException {
    String cluster = store.cluster();
    Policy wanted = policy.apply(words);
    Scheduler scheduler =
        Scheduler.start(
            store.addresses(), new Scheduler.Identity(name, realm.realm(), cluster), wanted);
    return Verb.serve("%s schedules in the cluster %s".formatted(name, cluster), scheduler::close);
  }
}
