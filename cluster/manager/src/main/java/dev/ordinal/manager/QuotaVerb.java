package dev.ordinal.manager;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.common.Amount;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.inspect.ShareReport;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster quota}. */
@Command(name = "quota", description = "Shows or changes the guarantee and the ceiling of a share.")
final class QuotaVerb extends ShowOrChangeVerb {

  @Parameters(paramLabel = "SHARE", description = "Its name.")
  private String share = "";

  @Option(
      names = "--guarantee",
      paramLabel = "RESOURCE=N",
      split = ",",
      description =
          "What the share can take back from others, such as cpu=4cores,memory=8g,gpu=0.5."
              + " Bare numbers are CPU units and MiB. Other resources keep their value.")
  private Map<String, String> guarantee = new TreeMap<>();

  @Option(
      names = "--ceiling",
      paramLabel = "RESOURCE=N",
      split = ",",
      description = "The most that it may use, in the same form. cpu=none removes that limit.")
  private Map<String, String> ceiling = new TreeMap<>();

  @Mixin private DefaultSizeOption size = new DefaultSizeOption();

  @Option(names = "--remove", description = "Remove the whole quota.")
  private boolean remove;

  @Mixin private JsonOption json = new JsonOption();

  /** The use of a share is counted only while it has a quota. */
  private record Result(
      String share,
      @JsonUnwrapped Quota quota,
      @Nullable Resources used,
      @Nullable DefaultSize defaultSize) {}

  @Override
  boolean changes() {
    return remove || sets();
  }

  private boolean sets() {
    return !guarantee.isEmpty() || !ceiling.isEmpty() || size.isGiven();
  }

  @Override
  int run(ClusterStore store, String cluster) {
    SharingControl control = new SharingControl(store, cluster);
    Quota before = Sharing.policy(store.latest(), cluster).quota(Entitlement.checkedName(share));
    if (remove && sets()) {
      throw new IllegalArgumentException(
          "--remove excludes --guarantee, --ceiling and --default-size");
    } else if (remove) {
      boolean hadQuota = Sharing.policy(store.latest(), cluster).counts(share);
      control.removeQuota(share);
      printNone(
          hadQuota
              ? "removed the quota of share " + share
              : "share %s has no quota, so nothing was removed".formatted(share));
      return 0;
    } else if (sets()) {
      DefaultSize _ = size.changed(DefaultSize.USUAL); // A wrong size must change nothing.
      control.setQuota(share, before.changed(guarantee, ceiling));
      if (size.isGiven()) {
        store.update(draft ->
            draft.put(
                Confinements.DEFAULTS.in(cluster),
                share,
                size.changed(Confinements.defaults(draft, cluster, share))));
        size.warning().ifPresent(err()::println);
      }
      warn("--guarantee", guarantee);
      warn("--ceiling", ceiling);
    }
    print(store.latest(), cluster);
    return 0;
  }

  private void warn(String option, Map<String, String> amounts) {
    Amount.CPU_UNITS
        .warning(option + " cpu", amounts.getOrDefault("cpu", ""))
        .ifPresent(err()::println);
  }

  private void printNone(String text) {
    json.printOr(new Result(share, Quota.NONE, null, null), () -> out().println(text));
  }

  private void print(Catalog seen, String cluster) {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    if (!policy.counts(share)) {
      printNone("share %s has no quota".formatted(share));
      return;
    }
    Quota quota = policy.quota(share);
    Resources used = Sharing.usage(seen, cluster, share);
    Optional<DefaultSize> defaults =
        seen.on(Confinements.DEFAULTS.in(cluster), share)
            .map(_ -> Confinements.defaults(seen, cluster, share));
    json.printOr(
        new Result(share, quota, used, defaults.orElse(null)),
        () ->
            out()
                .printf(
                    "share %s: guarantee %s; ceiling %s; used %s%s%n",
                    share,
                    words(quota.guarantee(), 0),
                    words(quota.ceiling(), Resources.NO_LIMIT),
                    words(used, 0),
                    defaults
                        .map(each ->
                            "; default size "
                                + words(new Resources(each.cpu(), each.memory(), 0), 0))
                        .orElse("")));
    excess(
            policy.quotas().values().stream().map(Quota::guarantee),
            ShareReport.capacity(seen, cluster))
        .ifPresent(err()::println);
    if (!used.fitsIn(quota.ceiling())) {
      err().println("The share is above its ceiling. Its tasks keep running, and new ones wait.");
    }
    if (!policy.preemption() && !quota.guarantee().equals(Resources.NONE)) {
      err().println("A guarantee is taken back only after 'ordinal cluster preemption on'.");
    }
  }

  /** A warning, if the guarantees exceed the capacity. */
  static Optional<String> excess(Stream<Resources> guarantees, Resources capacity) {
    return Optional.of(guarantees.reduce(Resources.NONE, Resources::plus).above(capacity))
        .filter(excess -> !excess.equals(Resources.NONE))
        .map(excess ->
            "The guarantees exceed the cluster by %s, so not all can be met."
                .formatted(words(excess, 0)));
  }

  /** Leaves out the amounts that equal {@code none}. */
  static String words(Resources amounts, long none) {
    String text =
        Stream.of(Resources.Kind.values())
            .filter(kind -> amounts.get(kind) != none)
            .map(kind -> kind.withUnit(amounts.get(kind)))
            .collect(Collectors.joining(", "));
    return text.isEmpty() ? "none" : text;
  }
}
