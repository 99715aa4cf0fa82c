package dev.ordinal.ecscli;

import dev.ordinal.manager.client.AwsEnvironment;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  @Option(names = "--access-key", paramLabel = "ID", description = "Default: AWS_ACCESS_KEY_ID.")
  private @Nullable String accessKey;

  @Option(
      names = "--secret-key",
      paramLabel = "SECRET",
      description = "Default: AWS_SECRET_ACCESS_KEY.")
  private @Nullable String secretKey;

  @Option(
      names = "--aws-profile",
      paramLabel = "NAME",
      description = "Signs with the key of this profile of the AWS CLI.")
  private @Nullable String profile;

  /** The original uses these to find Amazon and to rent machines. */
  @Option(
      names = {
        "-r",
        "--region",
        "--keypair",
        "--ecs-profile",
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
    Configuration usual = Configuration.read(program().home(), aws());
    return new Configuration(
        cluster == null ? usual.cluster() : cluster,
        endpoint == null ? usual.endpoint() : endpoint.toString());
  }

  ClusterApi connect() throws IOException {
    return configuration().connect(aws());
  }

  boolean namesKey() {
    return accessKey != null || secretKey != null || profile != null;
  }

  /** The variables of this process, overridden by the options. */
  AwsEnvironment aws() {
    Map<String, String> variables = new HashMap<>(System.getenv());
    if (profile != null) {
      variables.put(AwsEnvironment.PROFILE, profile);
      variables.put(AwsEnvironment.ACCESS_KEY, "");
    }
    if (accessKey != null) {
      variables.put(AwsEnvironment.ACCESS_KEY, accessKey);
    }
    if (secretKey != null) {
      variables.put(AwsEnvironment.SECRET_KEY, secretKey);
    }
    return new AwsEnvironment(variables);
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
