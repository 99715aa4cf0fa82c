package dev.ordinal.blox;

import dev.ordinal.blox.demo.BloxEndpoint;
import dev.ordinal.blox.demo.DemoCall;
import dev.ordinal.common.TextFile;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The verb {@code blox}: runs Blox, and has the commands of its demo CLI. */
@Command(
    name = "ordinal blox",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    synopsisSubcommandLabel = "serve | COMMAND",
    description = "Runs a daemon on every instance of a cluster, as Blox 0.3 did.",
    subcommands = ServeVerb.class)
public final class BloxMain {
  private static final String ENVIRONMENTS = "/v1/environments";

  private BloxMain() {}

  public static void main(String[] arguments) {
    String[] given = arguments.length == 0 ? new String[] {"--help"} : arguments;
    FatalErrors.endTheProcess();
    System.exit(commandLine().execute(given));
  }

  static CommandLine commandLine() {
    return CommandLines.of(new BloxMain(), new PlainErrors());
  }

  @Command(
      name = "list-task-definitions",
      description = "Lists the task definitions that a cluster manager knows.")
  int listTaskDefinitions(@Mixin BloxEndpoint.OfManager manager) {
    return new DemoCall("List Task Definitions", manager).ecs("ListTaskDefinitions", "{}");
  }

  @Command(
      name = "register-task-definition",
      description = "Registers a task definition, as 'aws ecs register-task-definition' takes it.")
  int registerTaskDefinition(
      @Mixin BloxEndpoint.OfManager manager,
      @Option(names = "--file", required = true, description = "JSON.") Path file)
      throws IOException {
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException("--file must name a file that can be read, was " + file);
    }
    return new DemoCall("Register Task Definition", manager)
        .ecs("RegisterTaskDefinition", TextFile.read(file));
  }

  @Command(
      name = "create-environment",
      aliases = "blox-create-environment",
      description = "Defines a daemon. It starts when you deploy it.")
  int createEnvironment(
      @Mixin BloxEndpoint.OfBlox blox,
      @Option(names = "--environment", required = true, description = "A new name.") String name,
      @Option(names = "--cluster", required = true, description = "Name or ARN.") String cluster,
      @Option(names = "--task-definition", required = true, description = "Name or ARN.")
          String taskDefinition) {
    return new DemoCall("Create Blox Environment", blox)
        .post(
            ENVIRONMENTS,
            Map.of(
                "name", name,
                "instanceGroup", Map.of("cluster", cluster),
                "taskDefinition", taskDefinition));
  }

  @Command(
      name = "list-environments",
      aliases = "blox-list-environments",
      description = "Lists environments, with the token for the next deployment of each.")
  int listEnvironments(
      @Mixin BloxEndpoint.OfBlox blox,
      @Option(names = "--environment", description = "Only this one.") @Nullable String name,
      @Option(names = "--cluster", description = "Only those of this cluster.")
          @Nullable String cluster) {
    DemoCall call = new DemoCall("List Blox Environments", blox);
    return name == null
        ? call.with("cluster", cluster).get(ENVIRONMENTS)
        : call.get(ENVIRONMENTS + DemoCall.part(name));
  }

  @Command(
      name = "create-deployment",
      aliases = "blox-create-deployment",
      description = "Deploys the daemon of an environment to all instances.")
  int createDeployment(
      @Mixin BloxEndpoint.OfBlox blox,
      @Option(names = "--environment", required = true, description = "Its name.") String name,
      @Option(
              names = "--deployment-token",
              required = true,
              description = "The environment's current token.")
          String token) {
    return new DemoCall("Create Blox Deployment", blox)
        .with("deploymentToken", token)
        .post(deployments(name), Map.of());
  }

  @Command(
      name = "list-deployments",
      aliases = "blox-list-deployments",
      description = "Lists the deployments of an environment, the newest first.")
  int listDeployments(
      @Mixin BloxEndpoint.OfBlox blox,
      @Option(names = "--environment", required = true, description = "Its name.") String name,
      @Option(names = "--deployment-id", description = "Only this one.") @Nullable String id) {
    return new DemoCall("List Blox Deployments", blox)
        .get(deployments(name) + (id == null ? "" : DemoCall.part(id)));
  }

  private static String deployments(String environment) {
    return ENVIRONMENTS + DemoCall.part(environment) + "/deployments";
  }

  @Command(
      name = "list-instances",
      aliases = "css-list-instances",
      description = "Lists container instances.")
  int listInstances(
      @Mixin BloxEndpoint.OfBlox blox,
      @Option(names = "--cluster", description = "Name or ARN.") @Nullable String cluster,
      @Option(names = "--status", description = "active or inactive.") @Nullable String status,
      @Option(names = "--instance-arn", description = "Only this one.") @Nullable String arn) {
    DemoCall call = new DemoCall("List Blox Instances", blox);
    return arn == null
        ? call.with("cluster", cluster).with("status", status).get("/v1/instances")
        : call.get("/v1/instances" + clusterOf(cluster, "--instance-arn") + DemoCall.part(arn));
  }

  @Command(name = "list-tasks", aliases = "css-list-tasks", description = "Lists tasks.")
  int listTasks(
      @Mixin BloxEndpoint.OfBlox blox,
      @Option(names = "--cluster", description = "Name or ARN.") @Nullable String cluster,
      @Option(names = "--status", description = "pending, running or stopped.")
          @Nullable String status,
      @Option(names = "--started-by", description = "The ID of a deployment.")
          @Nullable String startedBy,
      @Option(names = "--task-arn", description = "Only this one.") @Nullable String arn) {
    DemoCall call = new DemoCall("List Blox Tasks", blox);
    return arn == null
        ? call.with("cluster", cluster)
            .with("status", status)
            .with("startedBy", startedBy)
            .get("/v1/tasks")
        : call.get("/v1/tasks" + clusterOf(cluster, "--task-arn") + DemoCall.part(arn));
  }

  private static String clusterOf(@Nullable String cluster, String option) {
    if (cluster == null) {
      throw new IllegalArgumentException(option + " needs --cluster beside it");
    }
    return DemoCall.part(cluster);
  }
}
