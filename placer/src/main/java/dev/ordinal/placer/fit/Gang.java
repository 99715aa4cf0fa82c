package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Needs;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import java.util.List;

/** All that decides where the tasks of a call fit. A single task is a gang of one. */
public record Gang(List<Key> prefixes, List<Needs> tasks, Affinity affinity) {
  public static Gang of(List<Key> prefixes, Request request) {
    List<Task> tasks = request.tasks();
    return new Gang(
        prefixes,
        tasks.size() == 1
            ? List.of(tasks.getFirst().needs())
            : tasks.stream().map(Task::needs).toList(),
        request.affinity());
  }

  public int size() {
    return tasks.size();
  }

  /** Its different needs. */
  public List<Needs> kinds() {
    return size() == 1 ? tasks : tasks.stream().distinct().toList();
  }

  /** Whether it asks for a pool or a name that the machines with one value of a label share. */
  public boolean spansMachines() {
    return kinds().stream().flatMap(Needs::templates).anyMatch(each -> !each.labels().isEmpty());
  }

  /** Whether its tasks are equal, and take nothing under their machines. One index serves them. */
  public boolean isPlain() {
    return kinds().size() == 1 && tasks.getFirst().local().isEmpty();
  }

  /** Whether a demand for amounts may be met by other pools than those that it has chosen. */
  public boolean hasChoice() {
    return kinds().stream().flatMap(Needs::asks).anyMatch(Ask::hasChoice);
  }

  /** Its different shared demands. */
  public List<Ask<Key>> shared() {
    return kinds().stream().flatMap(needs -> needs.shared().stream()).distinct().toList();
  }
}
