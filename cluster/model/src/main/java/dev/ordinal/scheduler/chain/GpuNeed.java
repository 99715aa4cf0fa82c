package dev.ordinal.scheduler.chain;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The GPUs that a task needs: whole devices, or a share of one.
 *
 * @param count the number of devices
 * @param milli the thousandths of each; below 1,000 only for one device, and 0 for none
 * @param models the instance's attribute {@link Gpu#MODEL} must be one of them; empty: any will do
 */
public record GpuNeed(int count, int milli, List<String> models) {
  public static final GpuNeed NONE = whole(0);

  private static final int DECIMALS = 3;
  private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,2}");
  private static final Pattern SHARE = Pattern.compile("0\\.(?!0+$)\\d{1,3}");

  public GpuNeed {
    boolean isWhole = count > 0 && milli == Gpu.WHOLE;
    boolean isShare = count == 1 && milli > 0 && milli < Gpu.WHOLE;
    if (!isWhole && !isShare && (count != 0 || milli != 0)) {
      throw new IllegalArgumentException(
          "a task has whole GPUs or a share of one, not %d thousandths of %d"
              .formatted(milli, count));
    }
    models = models.isEmpty() ? List.of() : List.copyOf(new TreeSet<>(models));
  }

  /** Devices that the task has for itself. */
  public static GpuNeed whole(int count) {
    return new GpuNeed(count, count == 0 ? 0 : Gpu.WHOLE, List.of());
  }

  /** 1 to 1,000 thousandths of one device. */
  public static GpuNeed share(int milli) {
    return new GpuNeed(1, milli, List.of());
  }

  /**
   * Reads an amount such as {@code 2} or {@code 0.25}.
   *
   * @throws IllegalArgumentException if it is neither 1 to 999 nor 0.001 to 0.999
   */
  public static GpuNeed parse(String amount) {
    if (COUNT.matcher(amount).matches()) {
      return whole(Integer.parseInt(amount));
    } else if (SHARE.matcher(amount).matches()) {
      return share(new BigDecimal(amount).movePointRight(DECIMALS).intValueExact());
    }
    throw new IllegalArgumentException(
        "GPUs are a number from 1 to 999 or a share from 0.001 to 0.999, not '" + amount + "'");
  }

  /** The same amount of one of these models. */
  public GpuNeed ofModels(Collection<String> allowed) {
    return new GpuNeed(count, milli, List.copyOf(allowed));
  }

  /** Whether other tasks may use the rest of the device. */
  public boolean isShare() {
    return count == 1 && milli < Gpu.WHOLE;
  }

  /** The thousandths of all devices together. */
  public long totalMilli() {
    return (long) count * milli;
  }

  /** The amount in devices, such as {@code 2} or {@code 0.25}. */
  public String amount() {
    return BigDecimal.valueOf(totalMilli(), DECIMALS).stripTrailingZeros().toPlainString();
  }

  boolean allows(String model) {
    return models.isEmpty() || models.contains(model);
  }
}
