package dev.ordinal.batch.policy;

import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Need;
import dev.ordinal.proto.scheduler.v1.Place;
import dev.ordinal.proto.scheduler.v1.Room;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Computes with the free capacity of one instance. */
final class Rooms {
  private Rooms() {}

  static boolean holds(Room room, Need need) {
    return need.getCpu() <= room.getCpu()
        && need.getMemory() <= room.getMemory()
        && (need.getGpus() == 0 || gpusFor(room, need).size() == need.getGpus());
  }

  /** Returns what a new task leaves. */
  static Room without(Room room, Need need) {
    return without(room, need, gpusFor(room, need));
  }

  /** Returns what the present tasks of a job leave of the free capacity of this instance. */
  static Room without(Room room, Job job, Instance instance) {
    Room left = room;
    for (Place place : job.getPlacesList()) {
      if (place.getInstance().equals(instance.getId())) {
        left = without(left, job.getNeed(), place.getGpusList());
      }
    }
    return left;
  }

  private static Room without(Room room, Need need, List<Integer> gpus) {
    Room.Builder left =
        room.toBuilder()
            .setCpu(room.getCpu() - need.getCpu())
            .setMemory(room.getMemory() - need.getMemory());
    gpus.forEach(at -> left.setGpus(at, left.getGpus(at) - need.getGpuMilli()));
    return left.build();
  }

  /** A task gets the fullest GPUs that have capacity. */
  private static List<Integer> gpusFor(Room room, Need need) {
    return IntStream.range(0, room.getGpusCount())
        .filter(at -> room.getGpus(at) >= need.getGpuMilli())
        .boxed()
        .sorted(Comparator.comparingInt(room::getGpus))
        .limit(need.getGpus())
        .toList();
  }

  /** Returns how many of a job's tasks an instance takes if it has this capacity. */
  static int capacity(Instance instance, Room room, Job job) {
    Need need = job.getNeed();
    boolean suits =
        instance.getOpen()
            && (need.getGpuModelsCount() == 0
                || need.getGpuModelsList().contains(instance.getGpuModel()));
    int count = 0;
    for (Room left = room; suits && count < job.getTasks() && holds(left, need); count++) {
      left = without(left, need);
    }
    return count;
  }
}
