package dev.ordinal.cli.verb;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.MachineDemand;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.Strategy;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a task of {@code ordinal place} takes, and where it may run: a picocli mixin. */
final class TaskOptions {
  /** A key may have colons, but amounts have none. */
  private static final Pattern WITH_AMOUNTS = Pattern.compile("(?s)(.+):([^:]*=[^:]*)");

  private static final Pattern AMOUNTS = Pattern.compile("(,?[\\w./-]+=[0-9]+)++,?");
  private static final Pattern WITH_COUNT = Pattern.compile("(?s)([0-9]{1,9}):(.*)");
  private static final Pattern STRATEGY = Pattern.compile("random|(pack|spread)(?::(.+))?");

  @Option(
      names = "--size",
      paramLabel = "AMOUNTS",
      required = true,
      description = "What a task takes of its machine, such as cpu=500,memory=1024.")
  private String size = "";

  @Option(
      names = "--matching",
      paramLabel = "SELECTOR",
      description = "Only machines whose labels match, such as 'zone=a|b,gpu,!spot'.")
  private String selector = "";

  @Option(
      names = "--on",
      paramLabel = "MACHINE",
      description = "Only the machine with this key. Repeat it to allow several.")
  private List<String> machines = new ArrayList<>();

  @Option(
      names = "--strategy",
      paramLabel = "STRATEGY",
      description =
          "random (the default), pack (the fullest machine) or spread (the emptiest). pack:cpu and"
              + " spread:cpu compare one dimension.")
  private @Nullable String strategy;

  @Option(
      names = "--spread-over",
      paramLabel = "LABEL",
      description = "Spread, first over the values of LABEL.")
  private @Nullable String spreadOver;

  @Option(
      names = "--quota",
      paramLabel = "POOL[:AMOUNTS]",
      description = "Also charge POOL, by default with the task's size. Repeatable.")
  private List<String> quotas = new ArrayList<>();

  @Option(
      names = "--devices",
      paramLabel = "[N:]TEMPLATE:AMOUNTS",
      description =
          "Also take AMOUNTS from each of N pools of the machine, such as"
              + " '2:gpu/{name}/:shares=1000'. Repeatable.")
  private List<String> devices = new ArrayList<>();

  @Option(
      names = "--names",
      paramLabel = "[N:]TEMPLATE,...",
      description =
          "Also hold the first N free ones of these exclusive names, such as 'port/{name}/80'."
              + " Repeatable.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--under",
      paramLabel = "TEMPLATE",
      description = "Begin the row's key with this prefix, such as 'run/{name}/'.")
  private String rowPrefix = "";

  @Option(
      names = "--value-template",
      paramLabel = "TEMPLATE",
      description = "Make the row's value from TEMPLATE, in place of VALUE.")
  private @Nullable String valueTemplate;

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description = "Delete the row this long after its placement.")
  private @Nullable Duration ttl;

  /** Throws {@link IllegalArgumentException} if an option is malformed. */
  PlacementRequest request(Key key, @Nullable String value) {
    if (value != null && valueTemplate != null) {
      throw new IllegalArgumentException("give VALUE or --value-template, not both");
    }
    if (value != null && AMOUNTS.matcher(value).matches()) {
      throw new IllegalArgumentException(
          ("'%s' would be the row's value; join amounts with commas, as in --size cpu=2,memory=4,"
                  + " or give such a value with --value-template")
              .formatted(value));
    }
    PlacementRequest request =
        PlacementRequest.of(key, Value.of(value == null ? "" : value), Amounts.parse(size))
            .matching(selector)
            .strategy(strategy())
            .under(rowPrefix)
            .tenure(ttl == null ? Tenure.forever() : Tenure.limited(ttl));
    if (valueTemplate != null) {
      request = request.valueTemplate(valueTemplate);
    }
    if (!machines.isEmpty()) {
      request = request.on(machines.stream().map(Key::of).toArray(Key[]::new));
    }
    for (String quota : quotas) {
      request = request.also(quota(quota, request.size()));
    }
    for (String text : devices) {
      request = request.alsoOnMachine(devices(Counted.of(text)));
    }
    for (String text : names) {
      Counted counted = Counted.of(text);
      MachineDemand demand = MachineDemand.names(counted.what().split(",", -1));
      request = request.alsoOnMachine(demand.distinct(counted.count()));
    }
    return request;
  }

  private Strategy strategy() {
    String text = strategy != null ? strategy : spreadOver == null ? "random" : "spread";
    Matcher parts = STRATEGY.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "--strategy is random, pack, spread, pack:DIMENSION or spread:DIMENSION, but was '%s'"
              .formatted(text));
    }
    String dimension = parts.group(2) == null ? "" : parts.group(2);
    if ("spread".equals(parts.group(1))) {
      String label = spreadOver == null ? "" : Strategy.spreadOver(spreadOver).label();
      return new Strategy(Strategy.Kind.SPREAD, dimension, label);
    }
    if (spreadOver != null) {
      throw new IllegalArgumentException(
          "--spread-over spreads, so leave out --strategy %s".formatted(text));
    }
    return parts.group(1) == null ? Strategy.random() : Strategy.pack(dimension);
  }

  private static Demand quota(String text, Amounts size) {
    Matcher parts = WITH_AMOUNTS.matcher(text);
    return parts.matches()
        ? Demand.of(Amounts.parse(parts.group(2)), Key.of(parts.group(1)))
        : Demand.of(size, Key.of(text));
  }

  private static MachineDemand devices(Counted counted) {
    Matcher parts = WITH_AMOUNTS.matcher(counted.what());
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "--devices needs amounts, as in gpu/{name}/:shares=1000, but was '%s'"
              .formatted(counted.what()));
    }
    return MachineDemand.devices(parts.group(1), Amounts.parse(parts.group(2)))
        .distinct(counted.count());
  }

  /** An option's value, with or without a count in front. */
  private record Counted(int count, String what) {
    static Counted of(String text) {
      Matcher parts = WITH_COUNT.matcher(text);
      return parts.matches()
          ? new Counted(Integer.parseInt(parts.group(1)), parts.group(2))
          : new Counted(1, text);
    }
  }
}
