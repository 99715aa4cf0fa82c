package dev.ordinal.ci.campaign;

import static java.util.Comparator.comparing;

import dev.ordinal.ci.project.Project;
import dev.ordinal.ci.project.Tags;
import dev.ordinal.ci.project.TestClass;
import dev.ordinal.ci.queue.Job;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/** The forms of all campaigns, with their jobs, and how they stood when the run began. */
public final class Campaigns {
  /** The campaign of the integration tests that have no tag of another. */
  private static final String UNTAGGED = "integration";

  /** What a form is expected to cost before its first run. */
  private static final Duration UNKNOWN_COST = Duration.ofMinutes(5);

  private final CampaignFile file;
  private final Ledger ledger;
  private final Inputs inputs;
  private final Map<Form, List<Job>> jobs = new LinkedHashMap<>();
  private final Map<Form, String> hashes = new HashMap<>();

  /** Reads the campaigns and the ledger of {@code project}, and hashes the inputs. */
  public Campaigns(Project project) throws IOException {
    file = new CampaignFile(project.checkout().read(CampaignFile.FILE));
    ledger = new Ledger(project.checkout().root());
    inputs = new Inputs(project, file);
    for (String campaign : file.campaigns()) {
      for (Form form : List.of(new Form(campaign, false), new Form(campaign, true))) {
        jobs.put(form, new ArrayList<>(scriptOf(form).stream().toList()));
      }
    }
    project.tests().stream().filter(TestClass::isIntegration).forEach(this::addJobs);
    jobs.values().removeIf(List::isEmpty);
    forms().forEach(form -> hashes.put(form, inputs.hash(inputsOf(form))));
  }

  private Optional<Job> scriptOf(Form form) {
    String lastPass =
        Stream.of(false, true)
            .flatMap(isLong -> ledger.get(new Form(form.campaign(), isLong)).pass().stream())
            .max(comparing(Ledger.Pass::at))
            .map(Ledger.Pass::commit)
            .orElse("");
    Tags tags = new Tags(form.isLong() ? Set.of("long") : Set.of());
    return file.command(form)
        .map(command -> command.replace("$LAST_PASS", lastPass).strip())
        .map(command -> new Job.Script(form.toString(), command, tags));
  }

  private void addJobs(TestClass test) {
    for (Tags tags : test.groups()) {
      for (String campaign : tags.campaigns().isEmpty() ? Set.of(UNTAGGED) : tags.campaigns()) {
        List<Job> ofForm = jobs.get(new Form(campaign, tags.isLong()));
        if (ofForm == null) {
          throw new IllegalArgumentException(
              "%s has the unknown tag '%s'; add that campaign to %s"
                  .formatted(test.file(), campaign, CampaignFile.FILE));
        }
        if (!tags.onlyMeasures()) {
          ofForm.add(new Job.Tests(test, "", tags));
        }
      }
    }
  }

  /** Returns the forms that have jobs. */
  public List<Form> forms() {
    return List.copyOf(jobs.keySet());
  }

  /** Returns both forms of the campaigns that are named. */
  public List<Form> named(List<String> names) {
    for (String name : names) {
      if (!file.campaigns().contains(name)) {
        throw new IllegalArgumentException(
            "'" + name + "' is no campaign; choose from " + String.join(", ", file.campaigns()));
      }
    }
    return forms().stream().filter(form -> names.contains(form.campaign())).toList();
  }

  /** Returns the short forms that a change must pass. */
  public List<Form> due() {
    return forms().stream()
        .filter(form -> !form.isLong() && (file.always(form.campaign()) || !isCurrent(form)))
        .toList();
  }

  /**
   * Orders forms for their turns. Those without a pass go first, and those whose inputs are as at
   * their pass go last. Among equals, the older pass goes first, and then the long form.
   */
  public List<Form> stalestFirst(List<Form> forms) {
    return forms.stream()
        .sorted(
            comparing(this::isCurrent)
                .thenComparing(
                    form -> ledger.get(form).pass().map(Ledger.Pass::at).orElse(Instant.MIN))
                .thenComparing(form -> !form.isLong()))
        .toList();
  }

  /** Says how the form stands to its last pass. */
  public String standing(Form form) {
    String relation = isCurrent(form) ? "are those of" : "differ from";
    return ledger
        .get(form)
        .pass()
        .map(pass -> "its inputs %s its pass on %s".formatted(relation, pass.commit()))
        .orElse("it has no pass");
  }

  /** Returns the variables without which the tests of a form would be skipped. */
  public List<String> needsOf(Form form) {
    return file.needs(form.campaign());
  }

  public boolean alwaysRuns(Form form) {
    return !form.isLong() && file.always(form.campaign());
  }

  public Duration costOf(Form form) {
    return ledger.get(form).cost().orElse(UNKNOWN_COST);
  }

  /** Returns the first seed that no recorded pass has used. */
  long nextSeedOf(Job job) {
    return forms().stream()
        .filter(form -> jobsOf(form).contains(job))
        .mapToLong(form -> ledger.get(form).nextSeed())
        .max()
        .orElseThrow();
  }

  List<Job> jobsOf(Form form) {
    return jobs.getOrDefault(form, List.of());
  }

  String hashOf(Form form) {
    return Objects.requireNonNull(hashes.get(form));
  }

  Inputs inputs() {
    return inputs;
  }

  SortedSet<String> inputsOf(Form form) {
    return inputs.of(form.campaign(), testsOf(form));
  }

  List<TestClass> testsOf(Form form) {
    List<TestClass> tests = new ArrayList<>();
    for (Job job : jobsOf(form)) {
      if (job instanceof Job.Tests ofClass) {
        tests.add(ofClass.type());
      }
    }
    return tests;
  }

  private boolean isCurrent(Form form) {
    return ledger.get(form).pass().filter(pass -> pass.inputs().equals(hashOf(form))).isPresent();
  }
}
