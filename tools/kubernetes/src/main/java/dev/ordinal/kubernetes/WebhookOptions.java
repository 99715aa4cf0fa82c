package dev.ordinal.kubernetes;

import com.google.common.net.HostAndPort;
import dev.ordinal.terminal.CheckedPort;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of a {@link Webhook}, whatever its store and certificate are: a picocli mixin. */
public final class WebhookOptions {
  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      converter = CheckedPort.class,
      defaultValue = "127.0.0.1:7443",
      description = "Where the API server connects (default: ${DEFAULT-VALUE}).")
  private String listen = "";

  @Option(
      names = "--listen-metrics",
      paramLabel = "HOST:PORT",
      converter = CheckedPort.class,
      defaultValue = "127.0.0.1:7444",
      description =
          "Serves /metrics, /health and /ready over plain HTTP (default: ${DEFAULT-VALUE}).")
  private String listenMetrics = "";

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description =
          "How to reach the API server. Default: as kubectl does, or else with the pod's service"
              + " account.")
  private @Nullable Path kubeconfig;

  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      defaultValue = "kubernetes/",
      description =
          "Its keys in the store; each cluster needs its own (default: ${DEFAULT-VALUE}).")
  private String prefix = "";

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      defaultValue = "40s",
      description =
          "How long an admitted request keeps its capacity if it does not take effect. The API"
              + " server gives up after 34 s, so with less a slow request can overbook a node"
              + " (default: ${DEFAULT-VALUE}).")
  @Within.Time(min = "1s", max = "1h")
  private Duration hold = Duration.ZERO;

  @Option(
      names = "--node-selector",
      paramLabel = "LABEL=VALUE",
      split = ",",
      description = "Checks only the pods of nodes that have all these labels. Default: all nodes.")
  private Map<String, String> nodeSelector = new TreeMap<>();

  @Option(
      names = "--report-only",
      description = "Admits every request, and only counts and logs those that it would refuse.")
  private boolean onlyReports;

  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** A new client of the API server, with short timeouts and without retries. */
  public KubernetesClient connect() {
    return Cluster.connect(config());
  }

  /** What a program prints once its webhook has started. */
  public String greeting() {
    return "listening at https://" + listen;
  }

  InetSocketAddress reviews() {
    return address(listen);
  }

  InetSocketAddress monitoring() {
    return address(listenMetrics);
  }

  /** Where its keys are in the store. */
  public String prefix() {
    if (!prefix.endsWith("/")) {
      throw usage("--prefix must end with a slash, was '%s'".formatted(prefix));
    }
    return prefix;
  }

  Duration hold() {
    return hold;
  }

  Map<String, String> nodeSelector() {
    return nodeSelector;
  }

  boolean onlyReports() {
    return onlyReports;
  }

  private Config config() {
    if (kubeconfig != null && !Files.isRegularFile(kubeconfig)) {
      throw usage("--kubeconfig names no file: " + kubeconfig);
    }
    try {
      return kubeconfig == null
          ? Config.autoConfigure(null)
          : Config.fromKubeconfig(kubeconfig.toFile());
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("cannot read the kubeconfig: " + e.getMessage(), e);
    }
  }

  private InetSocketAddress address(String text) {
    HostAndPort address = HostAndPort.fromString(text);
    if (!address.hasPort()) {
      throw usage("'%s' is not HOST:PORT".formatted(text));
    }
    return new InetSocketAddress(address.getHost(), address.getPort());
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
