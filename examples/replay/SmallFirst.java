import dev.ordinal.kit.Policy;
import dev.ordinal.kit.WaitingTask;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.Comparator;

/** Starts the tasks that need the least GPU first. */
public class SmallFirst {
  static Policy policy() {
    Comparator<WaitingTask> bySize = Comparator.comparing(task -> task.need().gpu().totalMilli());
    Choice choice = Choice.by(new Strategy.LeastFragmented());
    return Policy.ofWaiting(
        (seen, waiting) -> waiting.stream().sorted(bySize).map(task -> task.run(choice)).toList());
  }
}
