package dev.ordinal.scheduler.chain;

import com.google.common.primitives.ImmutableIntArray;
import java.util.Arrays;

/**
 * What is free on an instance, without its identity. Instances with equal vacancies pack alike.
 *
 * @param unused the number of whole GPUs
 * @param shares the free thousandths of the other GPUs that have any, ascending
 */
record Vacancy(String model, long cpu, long memory, int unused, ImmutableIntArray shares) {
  static Vacancy of(Instance instance) {
    Free free = instance.free();
    int[] shares = new int[free.devices().size()];
    Arrays.setAll(shares, index -> free.devices().get(index).freeMilli());
    return new Vacancy(
        instance.gpuModel(), free.cpu(), free.memory(), free.gpus(), partial(shares));
  }

  private static ImmutableIntArray partial(int[] devices) {
    Arrays.sort(devices);
    ImmutableIntArray.Builder shares = ImmutableIntArray.builder(devices.length);
    for (int free : devices) {
      if (free > 0 && free < Gpu.WHOLE) {
        shares.add(free);
      }
    }
    return shares.build();
  }

  /** The thousandths of the unused GPUs, and of the others that have at least {@code milli}. */
  long gpuMilliFor(int milli) {
    long sum = (long) unused * Gpu.WHOLE;
    for (int index = 0; index < shares.length(); index++) {
      sum += shares.get(index) >= milli ? shares.get(index) : 0;
    }
    return sum;
  }

  /** How many tasks of this many thousandths fit on the GPUs. */
  int placesFor(int milli) {
    int places = milli < Gpu.WHOLE ? unused * (Gpu.WHOLE / milli) : unused / (milli / Gpu.WHOLE);
    for (int index = 0; index < shares.length(); index++) {
      places += shares.get(index) / milli;
    }
    return places;
  }

  /** What is left beside a task that fits, on the devices that {@link Free#gpusFor} chooses. */
  Vacancy after(Dimensions task) {
    int share = (int) (task.gpuMilli() % Gpu.WHOLE);
    int opened = (int) (task.gpuMilli() / Gpu.WHOLE);
    ImmutableIntArray left = shares;
    if (share > 0) {
      int[] devices = Arrays.copyOf(shares.toArray(), shares.length() + 1);
      devices[shares.length()] = Gpu.WHOLE;
      int fullest = 0;
      while (devices[fullest] < share) {
        fullest++;
      }
      devices[fullest] -= share;
      opened = fullest == shares.length() ? 1 : 0;
      left = partial(devices);
    }
    return new Vacancy(model, cpu - task.cpu(), memory - task.memory(), unused - opened, left);
  }
}
