package dev.ordinal.batch;

import dev.ordinal.batch.model.JobState;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ordinal batch explain}. */
@Command(
    name = "explain",
    description = "Shows what a job gets now, why it waits, and which size would have been enough.")
final class ExplainVerb extends JobVerb {
  @Parameters(paramLabel = "JOB", description = "Its name.")
  private String name = "";

  @Mixin private JsonOption json = new JsonOption();

  /** A job has a {@code turn} while it waits, and {@code advice} once a task was measured. */
  private record Explanation(
      String name,
      JobState.Status state,
      List<String> reasons,
      @Nullable Integer turn,
      int turns,
      long order,
      @Nullable String advice) {}

  @Override
  int run(Jobs jobs, VerbContext context) {
    Catalog seen = context.mirror().get().current();
    JobState job = named(jobs, seen, name);
    String cluster = job.job().request().cluster();
    JobDiagnosis.warnings(seen, cluster, List.of(job)).forEach(err()::println);
    Forecast forecast = Forecast.of(seen, cluster, jobs.now());
    List<String> reasons = new ArrayList<>();
    CustomSchedulers.explain(seen, job)
        .ifPresent(why -> {
          reasons.add(why);
          JobDiagnosis.whyItNeverFits(seen, job).map(Printable::line).ifPresent(reasons::add);
        });
    forecast
        .turn(name)
        .ifPresent(turn -> Lines.of(turn, WaitWords::sentences).forEach(reasons::add));
    Explanation found =
        new Explanation(
            name,
            job.status(),
            reasons,
            forecast.turn(name).map(_ -> forecast.position(name)).orElse(null),
            forecast.turns().size(),
            forecast.order(),
            TaskSelection.sizeAdvice(seen, cluster, name).orElse(null));
    json.printOr(found, () -> print(job, found));
    return 0;
  }

  private void print(JobState job, Explanation found) {
    out().println(Lines.of(job, Optional.empty()));
    found.reasons.forEach(out()::println);
    if (found.turn != null) {
      out().printf("turn %d of %d at order ID %d%n", found.turn, found.turns, found.order);
    }
    Optional.ofNullable(found.advice).ifPresent(out()::println);
  }
}
