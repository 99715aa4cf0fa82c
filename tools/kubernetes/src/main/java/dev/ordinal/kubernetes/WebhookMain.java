package dev.ordinal.kubernetes;

import com.google.common.net.HostAndPort;
import dev.ordinal.client.tls.Encryption;
import dev.ordinal.client.tls.HttpTls;
import dev.ordinal.client.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.GracefulStop;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.kubernetes.metrics.WebhookMetrics;
import dev.ordinal.terminal.CheckedPort;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import io.fabric8.kubernetes.client.Config;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code webhook}: runs one copy of the webhook until it is interrupted. */
@Command(
    name = "ordinal webhook",
    description =
        "Runs an admission webhook for Kubernetes, which lets a pod onto a node only if it fits."
            + " Any number of copies can serve one cluster.")
public final class WebhookMain extends Verb {
  /** A review has two versions of a pod, each of up to 3 MiB. */
  private static final int REVIEW_BYTES_MAX = 8 << 20;

  private static final int CONNECTIONS_MAX = 1024;

  @Option(
      names = "--webhook-cert",
      required = true,
      paramLabel = "FILE",
      description = "The certificate that it shows the API server. It is reloaded if it changes.")
  private Path certificate = Path.of("");

  @Option(
      names = "--webhook-key",
      paramLabel = "FILE",
      description = "The private key of that certificate, if it is in another file.")
  private @Nullable Path key;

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
              + " server gives up after 34 s (default: ${DEFAULT-VALUE}).")
  @Within.Time(min = "1s", max = "1h")
  private Duration hold = Duration.ZERO;

  @Mixin private StoreOptions storeOptions = new StoreOptions();

  private WebhookMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(CommandLines.of(new WebhookMain(), WebhookMain::exitCode).execute(arguments));
  }

  private static OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case ListenFailure _ -> OptionalInt.of(1);
      case IllegalArgumentException _ -> OptionalInt.of(2);
      default -> OptionalInt.empty();
    };
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!prefix.endsWith("/")) {
      throw usage("--prefix must end with a slash, was '%s'".formatted(prefix));
    }
    // The API server opens a connection for each review that finds none idle.
    HttpTls tls = HttpTls.withNativeHandshakes(new Encryption(credentials(), true));
    WebhookMetrics metrics = new WebhookMetrics();
    Cluster cluster = new Cluster(config());
    Store store = new Store(storeOptions.addresses(), prefix);
    Reconciler reconciler = new Reconciler(cluster, store, hold, metrics);
    Routes routes = new Routes(new Reviewer(cluster, store, reconciler), metrics);
    HttpListener reviews =
        HttpListener.start(
            address(listen), tls::guard, limits(), workers -> () -> routes.reviews(workers));
    HttpListener monitoring =
        HttpListener.startPlaintext(
            address(listenMetrics),
            HttpLimits.METRICS,
            workers -> () -> routes.monitoring(workers));
    reconciler.start();
    return serve(
        "listening at https://" + listen,
        new GracefulStop(() -> {
          monitoring.close();
          reviews.close();
          reconciler.close();
          cluster.close();
          store.close();
        }));
  }

  /** The advice of a refusal would name the option for the store's connection. */
  private TlsCredentials credentials() {
    try {
      return new TlsCredentials(new TlsSettings(certificate, key, null));
    } catch (IllegalArgumentException e) {
      String advice = String.valueOf(e.getMessage()).replaceAll(" tls-key$", " --webhook-key");
      throw new IllegalArgumentException(advice, e);
    }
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

  private static HttpLimits limits() {
    HttpLimits usual = HttpLimits.ofProcess();
    return new HttpLimits(
        Math.min(CONNECTIONS_MAX, usual.connections()),
        usual.heldBytes(),
        REVIEW_BYTES_MAX,
        REVIEW_BYTES_MAX,
        false,
        usual.timeouts());
  }
}
