package dev.ordinal.ci;

import dev.ordinal.ci.campaign.CampaignRun;
import dev.ordinal.ci.campaign.Campaigns;
import dev.ordinal.ci.campaign.Form;
import dev.ordinal.ci.project.Project;
import dev.ordinal.ci.queue.TestQueue;
import dev.ordinal.testsupport.protocol.Tally;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Chooses and runs the campaigns for {@code .ci/run}, whose help describes the arguments. */
final class RunCommand {
  private final Project project;
  private final PrintStream out;
  private final Campaigns campaigns;
  private final boolean onlyPlan;
  private final Optional<Duration> time;

  /** The commit that the script has built, if the tree was clean before the build. */
  private final Optional<String> builtCommit;

  private final List<Form> forms;
  private final Map<Form, String> skipped = new LinkedHashMap<>();

  RunCommand(Project project, Arguments arguments, Set<String> variables, PrintStream out)
      throws IOException {
    this.project = project;
    this.out = out;
    onlyPlan = arguments.flag("--plan");
    time = arguments.time("--for");
    builtCommit = arguments.value("--built");
    boolean all = arguments.flag("--all");
    List<String> names = arguments.names();
    if (all && (time.isPresent() || !names.isEmpty())) {
      throw new IllegalArgumentException("--all runs everything; give it no time and no campaign");
    }
    campaigns = new Campaigns(project);
    List<Form> offered = names.isEmpty() ? campaigns.forms() : campaigns.named(names);
    if (time.isPresent()) {
      offered.stream()
          .filter(form -> !variables.containsAll(campaigns.needsOf(form)))
          .forEach(form -> skipped.put(form, "set " + String.join(", ", campaigns.needsOf(form))));
      forms =
          campaigns.stalestFirst(offered).stream()
              .filter(form -> !skipped.containsKey(form))
              .toList();
    } else if (all || !names.isEmpty()) {
      forms = offered;
    } else {
      forms = campaigns.due();
      offered.stream()
          .filter(form -> !form.isLong() && !forms.contains(form))
          .forEach(form -> skipped.put(form, campaigns.standing(form)));
    }
  }

  /** Returns whether no test has failed. The last line of a run is its tally. */
  boolean run(int maxJobs) throws IOException, InterruptedException {
    if (forms.isEmpty()) {
      printSkipped();
      throw new IllegalArgumentException("nothing is left to run");
    }
    if (onlyPlan) {
      forms.forEach(this::printChosen);
      printSkipped();
      return true;
    }
    CampaignRun run =
        new CampaignRun(
            project.checkout(),
            campaigns,
            builtCommit,
            new TestQueue.Settings(maxJobs, List.of()),
            InstantSource.system(),
            out);
    Tally tally = time.isPresent() ? run.within(time.get(), forms) : run.all(forms);
    printSkipped();
    out.println(tally);
    return tally.failed() == 0;
  }

  private void printChosen(Form form) {
    if (time.isPresent()) {
      long seconds = campaigns.costOf(form).toSeconds();
      out.printf("in turn %s, about %d s: %s%n", form, seconds, campaigns.standing(form));
    } else {
      String reason = campaigns.alwaysRuns(form) ? "it always runs" : campaigns.standing(form);
      out.printf("chosen  %s: %s%n", form, reason);
    }
  }

  private void printSkipped() {
    skipped.forEach((form, reason) -> out.printf("skipped %s: %s%n", form, reason));
  }
}
