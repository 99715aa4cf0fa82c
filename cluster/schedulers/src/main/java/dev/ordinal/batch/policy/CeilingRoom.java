package dev.ordinal.batch.policy;

import dev.ordinal.proto.scheduler.v1.Ceiling;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Need;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What the ceilings of shares leave to one plan. It begins as if the scheduler ran nothing. */
final class CeilingRoom {
  private final Map<String, double[]> byShare = new HashMap<>();

  CeilingRoom(List<Ceiling> ceilings) {
    double any = Double.POSITIVE_INFINITY;
    for (Ceiling each : ceilings) {
      byShare.put(
          each.getShare(),
          new double[] {
            each.hasCpu() ? each.getCpu() : any,
            each.hasMemory() ? each.getMemory() : any,
            each.hasGpuMilli() ? each.getGpuMilli() : any
          });
    }
  }

  boolean holds(Job job) {
    double[] left = byShare.get(job.getShare());
    return left == null
        || IntStream.range(0, left.length)
            .allMatch(at -> amounts(job)[at] <= Math.max(0, left[at]));
  }

  void take(Job job) {
    double[] left = byShare.get(job.getShare());
    if (left != null) {
      Arrays.setAll(left, at -> left[at] - amounts(job)[at]);
    }
  }

  private static double[] amounts(Job job) {
    Need need = job.getNeed();
    double tasks = job.getTasks();
    return new double[] {
      tasks * need.getCpu(), tasks * need.getMemory(), tasks * need.getGpus() * need.getGpuMilli()
    };
  }
}
