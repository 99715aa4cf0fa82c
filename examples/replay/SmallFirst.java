import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.JobPolicy;
import dev.ordinal.proto.scheduler.v1.Job;
import java.util.Comparator;

/** Starts the jobs that need the least GPU first. */
public class SmallFirst {
  static JobPolicy policy() {
    Comparator<Job> bySize =
        Comparator.comparingInt(job -> job.getNeed().getGpus() * job.getNeed().getGpuMilli());
    return state -> {
      JobPlan plan = new JobPlan();
      state.jobs(Job.Phase.WAITING).stream().sorted(bySize).forEach(plan::start);
      return plan;
    };
  }
}
