package dev.ordinal.manager.share;

import dev.ordinal.common.Amount;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Need;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * An amount of each resource that quotas and fairness count.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param gpuMilli thousandths of a GPU
 */
public record Resources(long cpu, long memory, long gpuMilli) {
  /** Stands for no limit. Sums with it do not overflow, and JavaScript reads it exactly. */
  public static final long NO_LIMIT = 1_000_000_000_000_000L;

  public static final Resources NONE = new Resources(0, 0, 0);
  public static final Resources UNLIMITED = new Resources(NO_LIMIT, NO_LIMIT, NO_LIMIT);

  /** One of the resources. */
  public enum Kind {
    CPU,
    MEMORY,
    GPU;

    /** Guarantees are judged in this order. */
    public static final List<Kind> SCARCEST_FIRST = List.of(GPU, CPU, MEMORY);

    private static final int GPU_DIGITS = 3;

    private final String word = name().toLowerCase(Locale.ROOT);

    /** Its name in keys, options and metrics. */
    public String word() {
      return word;
    }

    /** The amount as users give it: CPU units, MiB or GPUs. */
    public String number(long amount) {
      return BigDecimal.valueOf(amount, this == GPU ? GPU_DIGITS : 0)
          .stripTrailingZeros()
          .toPlainString();
    }

    /** Reads a {@link #number} or an {@link Amount}, or throws {@link IllegalArgumentException}. */
    public long parse(String text) {
      String number =
          switch (this) {
            case CPU -> Amount.CPU_UNITS.parse(text).toString();
            case MEMORY -> Amount.MEBIBYTES.parse(text).toString();
            case GPU -> text;
          };
      if (!number.matches("[0-9]{1,12}(\\.[0-9]{1,3})?")) {
        throw new IllegalArgumentException(
            "%s takes a number of %s, not '%s'"
                .formatted(
                    word,
                    this == GPU ? "GPUs, such as 2 or 0.25" : "at most 12 digits, from 0",
                    text));
      }
      return new BigDecimal(number).movePointRight(this == GPU ? GPU_DIGITS : 0).longValueExact();
    }

    /** The {@link #number} with its unit. */
    public String withUnit(long amount) {
      return number(amount)
          + switch (this) {
            case CPU -> " CPU units";
            case MEMORY -> " MiB";
            case GPU -> amount == Gpu.WHOLE ? " GPU" : " GPUs";
          };
    }
  }

  public static Resources of(Need need) {
    return new Resources(need.cpu(), need.memory(), need.gpu().totalMilli());
  }

  /** All that the instance has registered. */
  public static Resources of(ContainerInstance instance) {
    return new Resources(
        instance.registered(Resource.CPU),
        instance.registered(Resource.MEMORY),
        (long) instance.gpuIds().size() * Gpu.WHOLE);
  }

  public static Resources from(ToLongFunction<Kind> amount) {
    return new Resources(
        amount.applyAsLong(Kind.CPU),
        amount.applyAsLong(Kind.MEMORY),
        amount.applyAsLong(Kind.GPU));
  }

  public long get(Kind kind) {
    return switch (kind) {
      case CPU -> cpu;
      case MEMORY -> memory;
      case GPU -> gpuMilli;
    };
  }

  public Resources plus(Resources other) {
    return new Resources(cpu + other.cpu, memory + other.memory, gpuMilli + other.gpuMilli);
  }

  public Resources minus(Resources other) {
    return plus(other.times(-1));
  }

  /** Returns the lesser amount of each resource. */
  public Resources min(Resources other) {
    return new Resources(
        Math.min(cpu, other.cpu),
        Math.min(memory, other.memory),
        Math.min(gpuMilli, other.gpuMilli));
  }

  public Resources times(int factor) {
    return new Resources(cpu * factor, memory * factor, gpuMilli * factor);
  }

  /** The part that exceeds {@code limit}. */
  public Resources above(Resources limit) {
    return from(kind -> Math.max(0, get(kind) - limit.get(kind)));
  }

  public boolean fitsIn(Resources limit) {
    return cpu <= limit.cpu && memory <= limit.memory && gpuMilli <= limit.gpuMilli;
  }

  /**
   * The largest fraction that it has of any resource in {@code all}: the dominant share of Ghodsi
   * et al., "Dominant Resource Fairness" (NSDI 2011), section 4.
   */
  public double partOf(Resources all) {
    return Math.max(
        part(cpu, all.cpu), Math.max(part(memory, all.memory), part(gpuMilli, all.gpuMilli)));
  }

  private static double part(long some, long all) {
    return (double) some / Math.max(1, all);
  }
}
