package dev.ordinal.node.pool;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.primitives.Ints;
import dev.ordinal.common.Amount;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A file {@code providers/NAME.conf}.
 *
 * @param agentOptions make an agent offer what the pool's size says. None needs quotes in a shell
 */
public record PoolFile(MachinePool pool, String create, String delete, List<String> agentOptions) {
  private static final String ATTRIBUTE = "attribute";
  private static final List<String> KEYS =
      List.of(
          "create",
          "delete",
          "runtime",
          "cpu",
          "memory",
          "gpus",
          "min",
          "max",
          "cluster",
          "boot-timeout",
          "idle-timeout",
          ATTRIBUTE);
  private static final Duration TIME_MAX = Duration.ofDays(1);
  private static final int GPUS_MAX = 1_024;

  /** Fewer CPU units or MiB were meant as cores or GiB. */
  private static final int SIZE_MIN = 256;

  /** A worker also has its address and its provider. */
  private static final int CUSTOM_ATTRIBUTES_MAX = ContainerInstance.CUSTOM_ATTRIBUTES_MAX - 2;

  /**
   * Reads lines of {@code KEY=VALUE}, or throws {@link IllegalArgumentException}.
   *
   * @param cluster the default
   */
  static PoolFile parse(String provider, String text, String cluster) {
    if (!provider.matches("[\\w-]{1,128}") || CapacityProvider.BUILT_IN.contains(provider)) {
      throw new IllegalArgumentException("name the file after a capacity provider that you create");
    }
    Settings settings = Settings.of(text);
    String runtime = settings.one("runtime", "docker");
    if (!runtime.matches("docker|processes")) {
      throw new IllegalArgumentException(
          "runtime is docker or processes, not '%s'".formatted(runtime));
    }
    SortedMap<String, String> attributes = settings.attributes();
    MachinePool.Size size =
        new MachinePool.Size(
            size("cpu", Amount.CPU_UNITS, settings.one("cpu", null), "8cores"),
            size("memory", Amount.MEBIBYTES, settings.one("memory", null), "28g"),
            number("gpus", settings.one("gpus", "0"), 0, GPUS_MAX),
            runtime.equals("docker"),
            withPlatform(attributes));
    MachinePool pool =
        new MachinePool(
            provider,
            settings.one("cluster", cluster),
            number("min", settings.one("min", "0"), 0, MachinePool.MACHINES_MAX),
            number("max", settings.one("max", null), 0, MachinePool.MACHINES_MAX),
            size,
            seconds("boot-timeout", settings.one("boot-timeout", "10m")),
            seconds("idle-timeout", settings.one("idle-timeout", "5m")));
    NodeSettings.requireCluster(pool.cluster());
    return new PoolFile(
        pool,
        settings.one("create", null),
        settings.one("delete", null),
        agentOptions(pool, attributes));
  }

  private record Settings(ListMultimap<String, String> values) {
    static Settings of(String text) {
      ListMultimap<String, String> values = ArrayListMultimap.create();
      for (String line :
          text.replace("\uFEFF", "")
              .lines()
              .map(String::strip)
              .filter(each -> !each.isEmpty() && !each.startsWith("#"))
              .toList()) {
        String[] sides = line.split("\\s*=\\s*", 2);
        if (sides.length < 2 || !KEYS.contains(sides[0])) {
          throw new IllegalArgumentException(
              "'%s' is no setting; write KEY=VALUE with one of %s"
                  .formatted(sides[0], String.join(", ", KEYS)));
        }
        values.put(sides[0], sides[1]);
      }
      return new Settings(values);
    }

    String one(String key, @Nullable String usual) {
      if (values.get(key).size() > 1) {
        throw new IllegalArgumentException("'%s' is set twice".formatted(key));
      }
      String value = values.containsKey(key) ? values.get(key).getFirst() : usual;
      if (value == null || value.isEmpty()) {
        throw new IllegalArgumentException("the setting '%s' is missing".formatted(key));
      }
      return value;
    }

    SortedMap<String, String> attributes() {
      SortedMap<String, String> all = new TreeMap<>();
      for (String text : values.get(ATTRIBUTE)) {
        if (!text.matches("[\\w./-]{1,128}=[\\w.@/:-]{1,128}")
            || text.startsWith(CapacityProvider.ATTRIBUTE + "=")) {
          throw new IllegalArgumentException(
              "an attribute is NAME=VALUE without spaces, and does not name a provider: '%s'"
                  .formatted(text));
        }
        all.put(text.substring(0, text.indexOf('=')), text.substring(text.indexOf('=') + 1));
      }
      if (all.keySet().stream().filter(name -> Attribute.of(name, null).isCustom()).count()
          > CUSTOM_ATTRIBUTES_MAX) {
        throw new IllegalArgumentException(
            "a pool has at most %d custom attributes".formatted(CUSTOM_ATTRIBUTES_MAX));
      }
      return all;
    }
  }

  /** New machines are taken to be of this server's kind, unless the file says otherwise. */
  private static SortedMap<String, String> withPlatform(SortedMap<String, String> attributes) {
    SortedMap<String, String> all = new TreeMap<>(attributes);
    all.putIfAbsent(Capabilities.OS_TYPE, "linux");
    all.putIfAbsent(
        Capabilities.CPU_ARCHITECTURE,
        String.valueOf(Capabilities.architecture(System.getProperty("os.arch")).value()));
    return all;
  }

  private static List<String> agentOptions(MachinePool pool, SortedMap<String, String> attributes) {
    MachinePool.Size size = pool.size();
    List<String> options = new ArrayList<>();
    options.add(size.runsContainers() ? "--docker" : "--processes");
    options.add("--cpu=" + size.cpu());
    options.add("--memory=" + size.memory());
    if (size.gpus() > 0) {
      options.add("--gpus=all");
    }
    options.add("--attribute=%s=%s".formatted(CapacityProvider.ATTRIBUTE, pool.provider()));
    attributes.forEach((name, value) -> options.add("--attribute=%s=%s".formatted(name, value)));
    return options;
  }

  private static int size(String key, Amount amount, String text, String example) {
    int size = number(key, amount.parse(text).toString(), 1, Integer.MAX_VALUE);
    if (size < SIZE_MIN) {
      throw new IllegalArgumentException(
          "%s=%s is too little for a machine; give a unit, as in %s".formatted(key, text, example));
    }
    return size;
  }

  private static int number(String key, String text, int least, int most) {
    Integer value = Ints.tryParse(text);
    if (value == null || value < least || value > most) {
      throw new IllegalArgumentException(
          "%s is %d to %d, not '%s'".formatted(key, least, most, text));
    }
    return value;
  }

  private static long seconds(String key, String text) {
    return Durations.parse(text)
        .filter(time -> time.toSeconds() > 0 && time.compareTo(TIME_MAX) <= 0)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s is a time from 1s to 1d, such as 10m, not '%s'".formatted(key, text)))
        .toSeconds();
  }
}
