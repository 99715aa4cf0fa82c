package dev.ordinal.manager;

import dev.ordinal.manager.exec.ExecVerb;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.secrets.SecretVerbs;
import dev.ordinal.terminal.CommandLines;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verb {@code cluster}: what the ECS API does not offer. */
@Command(
    name = "ordinal cluster",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "VERB",
    description = "Shows what runs in a cluster and what is wrong, and stores secrets.",
    subcommands = {
      ServicesVerb.class,
      TasksVerb.class,
      InstancesVerb.class,
      WhyVerb.class,
      LogsVerb.class,
      ExecVerb.class,
      ExplainVerb.class,
      SharesVerb.class,
      UsageVerb.class,
      HistoryVerb.class,
      ChangesVerb.class,
      SettingsVerb.class,
      QuotaVerb.class,
      SandboxVerb.class,
      PreemptionVerb.class,
      LimitsVerb.class,
      NetworkVerb.class,
      FileSystemVerb.class,
      VolumeVerb.class,
      DryRunVerb.class,
      PauseVerb.class,
      ResumeVerb.class,
      AuditVerb.class,
      SchedulersVerb.class,
      VersionsVerb.class,
      StopUnknownVerb.class,
      SecretVerbs.class
    })
public final class ClusterMain {
  private ClusterMain() {}

  public static void main(String[] arguments) {
    System.exit(execute(arguments));
  }

  /** Runs one command of this process, and returns its exit code. */
  public static int execute(String... arguments) {
    String[] words = arguments.length == 0 ? new String[] {"--help"} : arguments;
    return CommandLines.forWords(new ClusterMain(), new PlainErrors(), words).execute(words);
  }

  /** The command line, for those who run it in their own process. */
  public static CommandLine line() {
    return CommandLines.of(new ClusterMain(), new PlainErrors());
  }
}
