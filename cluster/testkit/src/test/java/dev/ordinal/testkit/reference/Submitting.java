package dev.ordinal.testkit.reference;

import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.kit.Wish;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.reference.model.Cron;
import dev.ordinal.testkit.reference.model.JobOrder;
import dev.ordinal.testkit.reference.model.Known;
import dev.ordinal.testkit.reference.model.Reference;
import dev.ordinal.testkit.reference.model.Terms;
import dev.ordinal.testkit.reference.model.Terms.Form;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import dev.ordinal.testkit.reference.model.Work;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The steps that add work. */
record Submitting(World world) {
  /** Few names make it likely that one is used again. */
  private static final int JOB_NAMES = 12;

  /** With more unfinished work of one kind, little of it would ever run. */
  private static final int OPEN_MAX = 6;

  private Terms terms(Kind kind) {
    return new Terms(
        kind,
        "default",
        world.oneOf(List.of("red", "blue")),
        world.oneOf(List.of(100, 100, 100, 500, 900)),
        world.oneIn(4) ? 2 : 1,
        1,
        Form.PLAIN,
        0,
        0,
        kind != Kind.SERVICE && world.oneIn(8) ? 40 : 0,
        world.oneIn(4));
  }

  /** Draws the terms of a job. Only {@code batch submit} gets all of them. */
  private Terms jobTerms(List<Form> forms, boolean hasTimes) {
    Terms common = terms(Kind.JOB);
    Form form = world.oneOf(forms);
    return new Terms(
        Kind.JOB,
        world.oneIn(10) ? "other" : "default",
        common.share(),
        common.precedence(),
        common.cores(),
        form != Form.PLAIN || (hasTimes && world.oneIn(4)) ? 2 : 1,
        form,
        world.random.nextInt(2),
        hasTimes && world.oneIn(6) ? 25 : 0,
        hasTimes ? common.limitSeconds() : 0,
        common.isSlow() && form != Form.GANG);
  }

  private boolean isCrowded(Kind kind) {
    return world
            .model
            .all(kind)
            .filter(each -> !each.mayEnd() && each.terms.cluster().equals("default"))
            .count()
        >= (kind == Kind.JOB ? OPEN_MAX : OPEN_MAX / 2);
  }

  private static String speed(Terms terms) {
    return terms.isSlow() ? "slow" : "quick";
  }

  private static Map<String, String> tags(Terms terms) {
    Map<String, String> tags =
        new TreeMap<>(
            Map.of("ordinal:share", terms.share(), "ordinal:precedence", "" + terms.precedence()));
    if (terms.limitSeconds() > 0) {
      tags.put("ordinal:time-limit", "" + terms.limitSeconds());
    }
    return tags;
  }

  private static String tagList(Terms terms) {
    return tags(terms).entrySet().stream()
        .map(tag -> "{'key':'%s','value':'%s'}".formatted(tag.getKey(), tag.getValue()))
        .toList()
        .toString();
  }

  private static String options(Terms terms) {
    return "--cluster %s --share %s --precedence %d --count %d --retries %d"
            .formatted(
                terms.cluster(), terms.share(), terms.precedence(), terms.count(), terms.retries())
        + (terms.form() == Form.PLAIN ? "" : " --" + terms.form().name().toLowerCase(Locale.ROOT))
        + (terms.deadlineSeconds() == 0 ? "" : " --deadline " + terms.deadlineSeconds())
        + (terms.limitSeconds() == 0 ? "" : " --time-limit " + terms.limitSeconds())
        + " -- "
        + speed(terms);
  }

  private Work newJob(String name, Terms terms, String stem) {
    Work job = new Work(name, terms, world.now());
    job.definition = world.revision(stem + terms.cores());
    return job;
  }

  private Known canRun(Terms terms, String definition) {
    return Known.of(
        world.settings.clusters.contains(terms.cluster())
            && world.settings.definitions.contains(definition));
  }

  /** Draws up to two dependencies, each with whether it holds by index. */
  private Map<Work, Boolean> dependencies(Terms terms) {
    Map<Work, Boolean> drawn = new LinkedHashMap<>();
    for (int more = world.oneOf(List.of(0, 0, 1, 1, 2)); more > 0; more--) {
      world
          .any(
              world
                  .model
                  .all(Kind.JOB)
                  .filter(each -> each.terms.cluster().equals(terms.cluster()))
                  .filter(each -> !world.hasTeams || each.terms.share().equals(terms.share())))
          .ifPresent(other ->
              drawn.put(other, terms.form() == Form.ARRAY && other.terms.form() == Form.ARRAY));
    }
    return drawn;
  }

  void job() {
    if (isCrowded(Kind.JOB)) {
      return;
    }

    Terms terms = jobTerms(List.of(Form.PLAIN, Form.PLAIN, Form.GANG, Form.ARRAY), true);
    Work job = newJob("j" + world.random.nextInt(JOB_NAMES), terms, "job");
    StringBuilder line =
        new StringBuilder("batch submit %s %s ".formatted(job.name, job.definition));
    job.hasCustomScheduler = world.rogue != null && !world.oneIn(3);
    line.append(job.hasCustomScheduler ? "--scheduler " + Rogue.NAME + " " : "");
    if (world.hasPolicies && !job.hasCustomScheduler) {
      line.append(assign(job, anyPolicy(), world.oneOf(List.of(60, 600, 3_600))));
    }
    dependencies(terms)
        .forEach((other, byIndex) -> {
          job.dependOn(other, byIndex);
          line.append(byIndex ? "--after-each " : "--after ").append(other.name).append(' ');
        });
    if (world
        .asOwner(terms.share(), team -> team.verb(line + options(terms)))
        .asExpected(
            canRun(terms, job.definition).and(Known.of(!world.model.work.containsKey(job.name))))) {
      world.model.add(job);
    }
  }

  /** Draws the scheduler of a job. Null is the shipped one. */
  @Nullable JobOrder anyPolicy() {
    return !world.hasPolicies || world.oneIn(4)
        ? null
        : world.oneOf(
            List.of(JobOrder.SHORTEST, JobOrder.SHORTEST, JobOrder.INSISTENT, JobOrder.FILLING));
  }

  /** Gives a job to a scheduler, and returns the options for that. */
  private static String assign(Work job, @Nullable JobOrder policy, int duration) {
    job.policy = policy;
    job.hasCustomScheduler = policy != null;
    return policy == null
        ? ""
        : "--scheduler %s --tag duration=%d ".formatted(policy.scheduler(), duration);
  }

  /** Submits a job under a new name, however many wait. */
  Work newJobOf(@Nullable JobOrder policy, Terms terms, int duration) {
    Work job = newJob(world.newName("rival"), terms, "fixed");
    world
        .as(terms.share())
        .verb(
            "batch submit %s %s %s%s"
                .formatted(job.name, job.definition, assign(job, policy, duration), options(terms)))
        .accepted();
    return world.model.add(job);
  }

  /** Replaces an ended job. With another share, the new one is only a namesake. */
  void rerun() {
    world
        .any(
            world
                .model
                .all(Kind.JOB)
                .filter(each -> each.outcome != null && !world.jobsOfAmazon.contains(each.name)))
        .ifPresent(old -> {
          Terms was = old.terms;
          String share = world.oneIn(3) ? terms(Kind.JOB).share() : was.share();
          Terms terms =
              new Terms(
                  Kind.JOB,
                  was.cluster(),
                  share,
                  was.precedence(),
                  was.cores(),
                  was.count(),
                  was.form(),
                  0,
                  0,
                  0,
                  false);
          Work job = newJob(old.name, terms, "job");
          String line =
              ("'name':'%s','definition':'%s','share':'%s',"
                      + "'precedence':%d,'count':%d,'gang':%b,'array':%b")
                  .formatted(
                      job.name,
                      job.definition,
                      share,
                      terms.precedence(),
                      terms.count(),
                      terms.form() == Form.GANG,
                      terms.form() == Form.ARRAY);
          boolean isSame = share.equals(was.share());
          if (world
              .as(share)
              .verb("batch submit-file - --rerun --cluster " + terms.cluster(), Product.json(line))
              .asExpected(
                  canRun(terms, job.definition)
                      .and(Known.of(isSame || !world.hasTeams))
                      .and(world.model.acceptsRerun(old, isSame)))) {
            if (isSame) {
              old.rerunAs(job);
            }
            world.model.add(job);
          }
        });
  }

  void jobOfAmazon() {
    if (isCrowded(Kind.JOB)) {
      return;
    }

    Terms terms = jobTerms(List.of(Form.PLAIN, Form.ARRAY), false);
    String definition = world.revision("amazon" + terms.cores());
    Map<Work, Boolean> dependencies = dependencies(terms);
    Product.Answer answer =
        world
            .as(terms.share())
            .batch(
                "SubmitJob",
                ("'jobName':'a','jobQueue':'%s','jobDefinition':'%s',"
                        + "'shareIdentifier':'%s','tags':{'ordinal:precedence':'%d'},"
                        + "'retryStrategy':{'attempts':%d},"
                        + "'containerOverrides':{'command':['%s']},'dependsOn':%s%s")
                    .formatted(
                        terms.cluster(),
                        definition,
                        terms.share(),
                        terms.precedence(),
                        terms.retries() + 1,
                        speed(terms),
                        dependencies.entrySet().stream()
                            .map(each ->
                                "{'jobId':'%s'%s}"
                                    .formatted(
                                        each.getKey(), each.getValue() ? ",'type':'N_TO_N'" : ""))
                            .toList(),
                        terms.form() == Form.ARRAY ? ",'arrayProperties':{'size':2}" : ""));
    if (answer.asExpected(canRun(terms, definition))) {
      Work job = world.model.add(newJob(answer.json().path("jobId").asString(), terms, "amazon"));
      dependencies.forEach(job::dependOn);
      world.jobsOfAmazon.add(job.name);
    }
  }

  void schedule() {
    if (world.model.schedules.values().stream().filter(Cron::exists).count() < 2) {
      Terms terms = jobTerms(List.of(Form.PLAIN, Form.GANG), false);
      Cron cron =
          new Cron(
              world.newName("cron"),
              terms,
              world.oneOf(List.of(1, 2)),
              world.oneOf(List.of("skip", "wait", "allow", "replace")),
              world.now());
      cron.definition = world.revision("job" + terms.cores());
      String line =
          "batch schedule %s %s --cron */%d~*~*~*~* --overlap %s "
              .formatted(cron.name, cron.definition, cron.minutes, cron.overlap);
      if (world
          .as(terms.share())
          .verb(line + options(terms))
          .asExpected(canRun(terms, cron.definition))) {
        world.model.schedules.put(cron.name, cron);
      }
    }
  }

  void waitingRequest() {
    if (!isCrowded(Kind.REQUEST)) {
      waitingRequests(terms(Kind.REQUEST), 1 + world.random.nextInt(2));
    }
  }

  List<Work> waitingRequests(Terms terms, int count) {
    List<Work> tasks = request("RunTask", terms, "'launchType':'FARGATE','count':" + count);
    Reference.require(
        tasks.size() == count || !world.model.isCalm(),
        "only %s of %d tasks are accepted",
        tasks,
        count);
    return tasks;
  }

  /** Asks for a task that starts now or never. */
  void immediateRequest() {
    if (world.oneIn(2)) {
      request("RunTask", terms(Kind.REQUEST), "'count':1");
    } else {
      request(
          "StartTask",
          terms(Kind.REQUEST),
          "'containerInstances':['%s']".formatted(world.oneOf(world.machines).id()));
    }
  }

  private List<Work> request(String operation, Terms terms, String more) {
    long time = world.now();
    return world
        .as(terms.share())
        .ecs(
            operation,
            ("'taskDefinition':'fixed%d','tags':%s,"
                    + "'overrides':{'containerOverrides':[{'name':'c','command':['%s']}]},%s")
                .formatted(terms.cores(), tagList(terms), speed(terms), more))
        .accepted()
        .json()
        .path("tasks")
        .valueStream()
        .map(task ->
            world.model.add(
                new Work(task.path("taskArn").asString().replaceFirst(".*/", ""), terms, time)))
        .toList();
  }

  /** Adds a wish or a submission. */
  void ofPolicy(Kind kind) {
    if (isCrowded(kind) || (kind == Kind.WISH && world.settings.hasTinyArchive)) {
      return;
    }

    Terms terms = terms(kind);
    String name = world.model.add(new Work(world.newName(kind.scheduler), terms, world.now())).name;
    TaskSpec spec =
        new TaskSpec(null, null, null, List.of(name, speed(terms)), Map.of(), tags(terms));
    world.product.log("submit %s with %d cores and %s".formatted(name, terms.cores(), spec.tags()));
    if (kind == Kind.WISH) {
      world.wishes.add(
          Wish.run(name, "fixed" + terms.cores(), Choice.by(new Strategy.FirstFit())).with(spec));
      world.cluster.loop().markActive(); // Skipped idle time would not ask the policy.
      world.cluster.advance(Duration.ofMillis(1_100)); // The policy is asked once a second.
    } else {
      world.cluster.submit(kind.scheduler, name, Submission.of("fixed" + terms.cores()).with(spec));
    }
  }

  void service() {
    if (world.model.all(Kind.SERVICE).filter(each -> each.desiredCount > 0).count() < 2) {
      Work service =
          world.model.add(new Work(world.newName("service"), terms(Kind.SERVICE), world.now()));
      world
          .as(service.terms.share())
          .ecs(
              "CreateService",
              "'serviceName':'%s','taskDefinition':'fixed%d','desiredCount':1,'tags':%s"
                  .formatted(service.name, service.terms.cores(), tagList(service.terms)))
          .accepted();
    }
  }
}
