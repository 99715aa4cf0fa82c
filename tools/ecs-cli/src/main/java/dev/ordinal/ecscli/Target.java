package dev.ordinal.ecscli;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The cluster of a command, and its manager. */
final class Target {
  @SuppressWarnings("NullAway.Init") // picocli sets it before the verb runs
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = {"-c", "--cluster"},
      paramLabel = "NAME",
      description = "The cluster. Default: the one saved by 'configure'.")
  private @Nullable String cluster;

  @Option(
      names = "--endpoint-url",
      paramLabel = "URL",
      description = "The cluster manager. Default: the one saved by 'configure'.")
  private @Nullable URI endpoint;

  /** The original uses these to find Amazon and to rent machines. */
  @Option(
      names = {
        "-r",
        "--region",
        "--keypair",
        "--aws-profile",
        "--ecs-profile",
        "--access-key",
        "--secret-key",
        "--azs",
        "--cidr",
        "--image-id",
        "--port",
        "--security-group",
        "--subnets",
        "--vpc"
      },
      paramLabel = "ANY",
      description = "Has no effect.")
  void ignore(List<String> any) {}

  @Option(
      names = {
        "--capability-iam",
        "--verbose",
        "--no-associate-public-ip-address",
        "--create-log-groups"
      },
      arity = "0",
      description = "Has no effect.")
  void ignoreFlags(List<Boolean> any) {}

  /** The saved settings, overridden by the options. */
  Configuration configuration() throws IOException {
    Configuration usual = Configuration.read(program().home());
    return new Configuration(
        cluster == null ? usual.cluster() : cluster,
        endpoint == null ? usual.endpoint() : endpoint.toString());
  }

  ClusterApi connect() throws IOException {
    return configuration().connect();
  }

  private EcsCliMain program() {
    return (EcsCliMain) command.root().userObject();
  }

  /** Standard output, for what need not be text. */
  PrintStream bytes() {
    return program().bytes();
  }

  PrintWriter out() {
    return command.commandLine().getOut();
  }

  PrintWriter err() {
    return command.commandLine().getErr();
  }
}
