package dev.ordinal.kubernetes.pod;

import com.google.common.net.InetAddresses;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.GracefulStop;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.kubernetes.Webhook;
import dev.ordinal.kubernetes.WebhookOptions;
import dev.ordinal.kubernetes.pod.seats.Occupant;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.TlsOptions;
import dev.ordinal.terminal.Verb;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code webhook-pod}: runs one pod of the Helm chart until it is interrupted. */
@Command(
    name = "ordinal webhook-pod",
    description =
        "Runs the webhook in a pod of its Helm chart. Unlike 'webhook', it renews its certificates,"
            + " and forms a store with two other pods.")
public final class PodMain extends Verb {
  /** The kubelet allows 30 s, of which the pod spends 5 before it is asked to end. */
  private static final Duration STOP_MAX = Duration.ofSeconds(20);

  @Option(
      names = "--name",
      required = true,
      paramLabel = "NAME",
      description = "The name of its Service and Deployment.")
  private String name = "";

  @Option(
      names = "--namespace",
      required = true,
      paramLabel = "NAME",
      description = "The namespace of the release.")
  private String namespace = "";

  @Option(
      names = "--pod-ip",
      required = true,
      paramLabel = "IP",
      description = "The address at which the other pods reach its ports 7001 and 7101.")
  private String ip = "";

  @Option(
      names = "--certificate-secret",
      paramLabel = "NAME",
      description =
          "A Secret with tls.crt, tls.key and ca.crt for the API server. Default: a certificate of"
              + " its own.")
  private @Nullable String certificateSecret;

  @Option(
      names = "--webhook-cert",
      paramLabel = "FILE",
      description =
          "A file with the certificate for the API server, and its key. With it, the pod changes"
              + " nothing in Kubernetes. It needs --addresses.")
  private @Nullable Path mountedCertificate;

  @Option(
      names = "--addresses",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "Replicas of an existing store. Default: it holds a replica itself.")
  private List<String> addresses = List.of();

  @Mixin private TlsOptions storeTls = new TlsOptions();
  @Mixin private WebhookOptions options = new WebhookOptions();

  /** When this pod may admit, and whose reviews. */
  private record Gate(Supplier<Optional<String>> problem, SecretPath path) {
    Gate and(Supplier<Optional<String>> further) {
      return new Gate(() -> problem.get().or(further), path);
    }
  }

  private PodMain() {}

  public static void main(String[] arguments) {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    FatalErrors.endTheProcess();
    System.exit(CommandLines.of(new PodMain(), PodMain::exitCode).execute(arguments));
  }

  private static OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case ListenFailure _ -> OptionalInt.of(1);
      case IllegalArgumentException _ -> OptionalInt.of(2);
      default -> OptionalInt.empty();
    };
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    if (!InetAddresses.isInetAddress(ip)) {
      throw usage("--pod-ip must be an IP address, was '%s'".formatted(ip));
    }
    if (addresses.isEmpty() && storeTls.settings().isPresent()) {
      throw usage("the options for TLS are for an existing store: add --addresses");
    }
    if (mountedCertificate != null && (addresses.isEmpty() || certificateSecret != null)) {
      throw usage("--webhook-cert needs --addresses, and excludes --certificate-secret");
    }
    KubernetesClient client = options.connect();
    Release release = new Release(namespace, name);
    StoreChoice choice = new StoreChoice(client, release, addresses, options.prefix());
    choice.start();
    SecretPath path = new SecretPath(client, release);
    path.start();
    Gate gate = new Gate(() -> choice.problem().or(path::problem), path);
    Runnable stop =
        mountedCertificate == null
            ? managing(client, release, gate)
            : withExistingStore(TlsSettings.of(mountedCertificate), gate);
    return serve(options.greeting(), new GracefulStop(stop, STOP_MAX));
  }

  /** Also looks after its certificates and its registration. Returns what stops it. */
  private Runnable managing(KubernetesClient client, Release release, Gate gate)
      throws IOException {
    // The container's own files, which a restart discards.
    Path dir = Files.createTempDirectory("ordinal-pod-");
    Removal removal = new Removal(client, release, addresses.isEmpty());
    removal.start();
    Optional<String> replicaIp = Optional.of(ip).filter(_ -> addresses.isEmpty());
    PodCertificates certificates =
        new PodCertificates(client, release, replicaIp, certificateSecret, dir);
    certificates.start();
    Gate installed = gate.and(removal::problem);
    return addresses.isEmpty()
        ? withOwnStore(new SharedSeating(client, release), certificates, installed, dir)
        : withExistingStore(certificates.forApiServer(), installed.and(certificates::problem));
  }

  /** Returns what stops it. */
  private Runnable withExistingStore(TlsSettings certificate, Gate gate) {
    return start(certificate, () -> OrdinalClient.builder(addresses), gate)::close;
  }

  /** Returns what stops it. */
  private Runnable withOwnStore(
      SharedSeating seating, PodCertificates certificates, Gate gate, Path dir) {
    PodReplica replica =
        new PodReplica(
            dir.resolve("replica"), ip, certificates.forStore(), seating.release().host());
    OwnStore store = new OwnStore(seating, new Occupant(newId(), ip, PodMain::newId), replica);
    // Through its own replica, the client learns only of members of the current epoch.
    Webhook webhook =
        start(
            certificates.forApiServer(),
            () ->
                OrdinalClient.builder(List.of(replica.clientAddress()))
                    .tls(certificates.forStore()),
            gate.and(store::problem).and(certificates::problem));
    store.start(webhook::reconnect);
    return () -> {
      webhook.close();
      store.close();
    };
  }

  private Webhook start(TlsSettings certificate, Supplier<ClientBuilder> store, Gate gate) {
    return Webhook.start(
        options, new TlsCredentials(certificate), store, gate.problem(), gate.path()::matches);
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
