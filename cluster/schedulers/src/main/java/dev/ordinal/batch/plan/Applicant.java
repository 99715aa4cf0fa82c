package dev.ordinal.batch.plan;

import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A job with the results of its turns in one pass. */
final class Applicant {
  final Candidate job;
  final Lane lane;
  final List<String> places = new ArrayList<>();
  Turn.Claim claim = Turn.Claim.NOTHING;
  @Nullable Supplier<WaitReason> why;

  Applicant(Candidate job, Lane lane) {
    this.job = job;
    this.lane = lane;
  }

  boolean isDone() {
    return why != null || places.size() == job.waiting();
  }

  Turn turn() {
    SortedMap<Integer, String> byNumber = new TreeMap<>();
    for (int number : job.state().waiting(places.size())) {
      byNumber.put(number, places.get(byNumber.size()));
    }
    return new Turn(job, byNumber, claim, why, () -> PreemptionPlan.NONE);
  }
}
