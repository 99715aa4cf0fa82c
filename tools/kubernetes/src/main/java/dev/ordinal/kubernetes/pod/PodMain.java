package dev.ordinal.kubernetes.pod;

import com.google.common.net.InetAddresses;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.tls.TlsCredentials;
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
      description = "The name of the release, and so of its Service, Lease and registration.")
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
      names = "--addresses",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "Replicas of an existing store. Default: it holds a replica itself.")
  private List<String> addresses = List.of();

  @Mixin private TlsOptions storeTls = new TlsOptions();
  @Mixin private WebhookOptions options = new WebhookOptions();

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
    KubernetesClient client = options.connect();
    Release release = new Release(namespace, name);
    // The container's own files, which a restart discards.
    Path dir = Files.createTempDirectory("ordinal-pod-");
    Removal removal = new Removal(client, release, addresses.isEmpty());
    removal.start();
    StoreChoice choice = new StoreChoice(client, release, addresses);
    choice.start();
    Supplier<Optional<String>> outdated = () -> choice.problem().or(removal::problem);
    Optional<String> replicaIp = Optional.of(ip).filter(_ -> addresses.isEmpty());
    PodCertificates certificates =
        new PodCertificates(client, release, replicaIp, certificateSecret, dir);
    certificates.start();
    Runnable stop =
        addresses.isEmpty()
            ? withOwnStore(new SeatLease(client, release), certificates, outdated, dir)
            : withExistingStore(certificates, outdated);
    return serve(options.greeting(), new GracefulStop(stop, STOP_MAX));
  }

  /** Returns what stops it. */
  private Runnable withExistingStore(
      PodCertificates certificates, Supplier<Optional<String>> outdated) {
    Webhook webhook =
        Webhook.start(
            options,
            new TlsCredentials(certificates.forApiServer()),
            () -> OrdinalClient.builder(addresses),
            () -> outdated.get().or(certificates::problem));
    return webhook::close;
  }

  /** Returns what stops it. */
  private Runnable withOwnStore(
      SeatLease lease,
      PodCertificates certificates,
      Supplier<Optional<String>> outdated,
      Path dir) {
    PodReplica replica =
        new PodReplica(dir.resolve("replica"), ip, certificates.forStore(), lease.release().host());
    OwnStore store = new OwnStore(lease, new Occupant(newId(), ip, PodMain::newId), replica);
    // Through its own replica, the client learns only of members of the current epoch.
    Webhook webhook =
        Webhook.start(
            options,
            new TlsCredentials(certificates.forApiServer()),
            () ->
                OrdinalClient.builder(List.of(replica.clientAddress()))
                    .tls(certificates.forStore()),
            () -> outdated.get().or(store::problem).or(certificates::problem));
    store.start(webhook::reconnect);
    return () -> {
      webhook.close();
      store.close();
    };
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
