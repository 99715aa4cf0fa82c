package dev.ordinal.replay.play;

import java.util.List;

/** Explains figures of a run that would surprise the author of a scheduler. */
final class RunNotes {
  private RunNotes() {}

  static List<String> of(String run, List<PlayedTask> all) {
    List<PlayedTask> tasks = all.stream().filter(each -> !each.task().isPinned()).toList();
    boolean isOfKit = tasks.stream().anyMatch(each -> each.owner() instanceof Contender.OfPolicy);
    long givenUp = tasks.stream().filter(each -> each.history().isGivenUp()).count();
    long timedOut = tasks.stream().filter(each -> each.history().hasTimedOut()).count();
    if (tasks.stream().allMatch(each -> each.starts() == 0)) {
      String hint =
          " A policy gets its tasks through Policy.ofWaiting,"
              + " under numbered names such as 000002-NAME.";
      return List.of(run + " started no task." + (isOfKit ? hint : ""));
    } else if (timedOut > 0) {
      return List.of(
          "%s gave up tasks before their end: %d. Of those, %d reached their time limit."
              .formatted(run, givenUp, timedOut));
    } else if (givenUp > 0) {
      String hint =
          " A policy's Wish.stop of its own task is final, as in a cluster."
              + " To run a task again later, write a JobPolicy and suspend it.";
      return List.of(
          run + " gave up tasks before their end: " + givenUp + "." + (isOfKit ? hint : ""));
    }
    return List.of();
  }
}
