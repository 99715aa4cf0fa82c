package dev.ordinal.kubernetes.pod;

import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The verb {@code store-pod}: brings a {@link StoreVolume} and the {@link Founding} together. */
@Command(
    name = "ordinal store-pod",
    description =
        "Prepares a volume in a pod of the store's Helm chart. It records in Kubernetes that this"
            + " node has started, so that the node never founds its store a second time.")
public final class StorePodMain extends Verb {
  private static final int RETRIES = 2;

  /** Between the objects of one installation, which different API servers may have created. */
  private static final Duration SKEW_MAX = Duration.ofSeconds(2);

  @Option(
      names = "--name",
      required = true,
      paramLabel = "NAME",
      description = "The name of its StatefulSet. The record is the ConfigMap NAME-founding.")
  private String name = "";

  @Option(names = "--volume", required = true, paramLabel = "DIR", description = "The volume.")
  private Path root = Path.of("");

  @Option(
      names = "--cluster",
      required = true,
      paramLabel = "UUID",
      description = "The store's cluster ID.")
  private UUID cluster = new UUID(0, 0);

  @Within(min = 1, max = 3)
  @Option(names = "--node", required = true, paramLabel = "N", description = "The pod's node.")
  private int node;

  @Option(names = "--join", description = "Never lets an empty volume found the store.")
  private boolean onlyJoins;

  @Option(
      names = "--domain",
      paramLabel = "SUFFIX",
      description = "The end of a new store's member names. Default: .NAMESPACE.svc.")
  private @Nullable String domain;

  @Option(
      names = "--administrator",
      paramLabel = "IDENTITY",
      description = "Turns access control on with this administrator, unless the store has rules.")
  private @Nullable String administrator;

  private StorePodMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(CommandLines.of(new StorePodMain(), StorePodMain::exitCode).execute(arguments));
  }

  private static OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case KubernetesClientException _, IllegalStateException _ -> OptionalInt.of(1);
      case IllegalArgumentException _ -> OptionalInt.of(2);
      default -> OptionalInt.empty();
    };
  }

  @Override
  public Integer call() throws IOException {
    StoreVolume volume = new StoreVolume(root);
    UUID found = volume.cluster().orElse(cluster);
    if (!found.equals(cluster)) {
      throw new IllegalArgumentException(
          "the volume holds the store %s, not %s; correct the value 'cluster', or delete the volume"
              .formatted(found, cluster));
    }
    if (volume.hasData() || onlyJoins) {
      volume.dropTicket();
    }
    Config config = Config.autoConfigure(null);
    config.setRequestRetryBackoffLimit(RETRIES);
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
      String namespace = Objects.requireNonNullElse(client.getNamespace(), "default");
      register(volume, new SharedMap(client, namespace, name + "-founding"));
    } catch (KubernetesClientException e) {
      String why = "cannot record its start in Kubernetes: " + Chore.describe(e);
      // A volume that was recorded before must start while the API server is down.
      if (!volume.hasData() || !volume.hasDomain()) {
        throw new IllegalStateException(why, e);
      }
      err().println("warning: " + why);
    }
    if (administrator != null && volume.hasData()) {
      volume.nominate(administrator);
    }
    return 0;
  }

  private void register(StoreVolume volume, SharedMap shared) throws IOException {
    shared.create();
    boolean isUsed = volume.hasData() || onlyJoins || isOlderThanRecord(shared);
    Optional<String> ticket = isUsed ? Optional.empty() : Optional.of(volume.ticket());
    // A store that runs without a record was founded with short names, unless it had a domain.
    String usual = ticket.isPresent() ? ".%s.svc".formatted(shared.namespace()) : "";
    Optional<String> known = volume.domainInData(node);
    String proposed = known.orElse(Objects.requireNonNullElse(domain, usual));
    shared.update(entries -> {
      Founding read = new Founding(cluster, entries).withDomain(proposed);
      return ticket
          .map(own -> read.claimed(node, own))
          .orElseGet(() -> read.started(node))
          .entries();
    });
    Founding founding = new Founding(cluster, shared.read());
    if (!volume.hasData()
        && !onlyJoins
        && !ticket.map(own -> founding.allows(node, own)).orElse(false)) {
      volume.dropTicket();
      out()
          .printf(
              "node %d of the store %s has started before, so this empty volume joins the others."
                  + " To begin a new store, choose a new 'cluster'.%n",
              node, cluster);
    }
    String chosen = known.or(founding::domain).orElse(proposed);
    if (domain != null && !domain.equals(chosen)) {
      err().printf("warning: the members keep their domain '%s', not '%s'%n", chosen, domain);
    }
    volume.setDomain(chosen);
  }

  /** Whether the pods ran before they had the account with which they keep the record. */
  private boolean isOlderThanRecord(SharedMap shared) {
    if (!shared.read().isEmpty()) {
      return false;
    }
    var sets = shared.client().apps().statefulSets().inNamespace(shared.namespace());
    var accounts = shared.client().serviceAccounts().inNamespace(shared.namespace());
    return created(sets.withName(name).require())
        .plus(SKEW_MAX)
        .isBefore(created(accounts.withName(name + "-replica").require()));
  }

  private static Instant created(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }
}
