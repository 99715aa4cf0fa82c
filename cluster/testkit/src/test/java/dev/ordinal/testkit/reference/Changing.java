package dev.ordinal.testkit.reference;

import dev.ordinal.kit.TaskQueue;
import dev.ordinal.testkit.reference.model.Attempt;
import dev.ordinal.testkit.reference.model.Known;
import dev.ordinal.testkit.reference.model.Reference;
import dev.ordinal.testkit.reference.model.Terms.Form;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import dev.ordinal.testkit.reference.model.Work;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The steps that change or end work, and those that ask about it. */
record Changing(World world, Product product, Reference model) {
  Changing(World world) {
    this(world, world.product, world.model);
  }

  private Optional<Attempt> anyProgram() {
    return world.any(model.attempts.values().stream().filter(each -> !each.isToldToStop()));
  }

  private List<Work> jobsOf(String cluster) {
    return model.all(Kind.JOB).filter(each -> each.terms.cluster().equals(cluster)).toList();
  }

  private String anyCluster() {
    return world.oneOf(List.copyOf(model.settings.clusters));
  }

  void exit() {
    anyProgram()
        .filter(each -> !each.work.is(Kind.SERVICE) || world.oneIn(8))
        .ifPresent(each -> exit(each, world.oneIn(4) ? 1 : 0));
  }

  void exit(Attempt program, int code) {
    product.log("%s exits with %d".formatted(program, code));
    world.cluster.exit(program.task, code);
  }

  void stopTask() {
    if (world.oneIn(2)) {
      world
          .any(model.all(Kind.REQUEST))
          .ifPresent(task -> {
            world
                .asOwner(
                    task.terms.share(), team -> team.ecs("StopTask", "'task':'%s'".formatted(task)))
                .accepted();
            task.cancel(Known.YES);
          });
    } else if (model.isCalm()) {
      anyProgram()
          .ifPresent(each -> {
            product.ecs("StopTask", "'task':'%s'".formatted(each.task)).accepted();
            each.stopByUser();
          });
    }
  }

  /** A verb finds a job in any cluster, unless it names one. */
  void cancel() {
    world
        .any(model.all(Kind.JOB).filter(each -> each.outcome == null || world.oneIn(8)))
        .ifPresent(job -> {
          String cluster = world.oneIn(2) ? "" : anyCluster();
          if (world
              .asOwner(
                  job.terms.share(),
                  team ->
                      team.verb(
                          "batch cancel "
                              + job
                              + (cluster.isEmpty() ? "" : " --cluster " + cluster)))
              .asExpected(Known.of(cluster.isEmpty() || cluster.equals(job.terms.cluster())))) {
            job.cancel(Known.YES);
          }
        });
  }

  void cancelAll() {
    String cluster = anyCluster();
    world
        .as("red")
        .verb("batch cancel-all --cluster " + cluster + (world.hasTeams ? "" : " --share red"))
        .accepted();
    jobsOf(cluster).stream()
        .filter(each -> each.terms.share().equals("red"))
        .forEach(job -> job.cancel(Known.YES));
  }

  /** {@code CancelJob} spares what runs. */
  void endByAmazon() {
    world
        .any(model.all(Kind.JOB).filter(each -> each.outcome == null))
        .ifPresent(job -> {
          boolean terminates = world.oneIn(2) || !model.isServed(Kind.JOB) || job.mayEnd();
          world
              .as(job.terms.share())
              .batch(
                  terminates ? "TerminateJob" : "CancelJob",
                  "'jobId':'%s','reason':'enough'".formatted(job))
              .accepted();
          if (terminates || job.running.isEmpty()) {
            job.cancel(Known.YES);
          } else if (job.terms.form() == Form.ARRAY) {
            job.dropWaiting();
          }
        });
  }

  void retry() {
    world
        .any(
            model
                .all(Kind.JOB)
                .filter(each ->
                    each.mayEnd() && (each.outcome != Work.Outcome.SUCCEEDED || world.oneIn(8))))
        .ifPresent(job -> {
          if (world
              .asOwner(job.terms.share(), team -> team.verb("batch retry " + job))
              .asExpected(model.acceptsRetry(job))) {
            job.retry();
          }
        });
  }

  void clean() {
    String cluster = anyCluster();
    String share = world.oneOf(List.of("red", "blue"));
    world
        .as(share)
        .verb("batch clean --cluster " + cluster + (world.hasTeams ? "" : " --share " + share))
        .accepted();
    jobsOf(cluster).stream()
        .filter(each -> each.outcome != null && each.terms.share().equals(share))
        .forEach(job -> model.work.remove(job.name));
  }

  void unschedule() {
    world
        .any(model.schedules.values().stream())
        .ifPresent(cron -> {
          world
              .asOwner(cron.terms.share(), team -> team.verb("batch unschedule " + cron.name))
              .asExpected(Known.of(cron.exists()));
          cron.delete(world.now());
        });
  }

  void withdraw() {
    world
        .any(model.all(Kind.SUBMISSION).filter(each -> !each.mayEnd()))
        .ifPresent(each -> {
          product.log("withdraw " + each);
          world
              .cluster
              .store()
              .update(draft ->
                  new TaskQueue("default", Kind.SUBMISSION.scheduler).withdraw(draft, each.name));
          each.cancel(Known.YES);
          if (model.isCalm() && each.running.isEmpty()) {
            model.work.remove(each.name);
          }
        });
  }

  void scaleService() {
    world
        .any(model.all(Kind.SERVICE).filter(each -> each.desiredCount > 0))
        .ifPresent(service -> {
          service.desiredCount = world.oneOf(List.of(0, 0, 1, 2));
          if (service.desiredCount == 0 && world.oneIn(2)) {
            world
                .asOwner(
                    service.terms.share(),
                    team ->
                        team.ecs("DeleteService", "'service':'%s','force':true".formatted(service)))
                .accepted();
          } else {
            world
                .as(service.terms.share())
                .ecs(
                    "UpdateService",
                    "'service':'%s','desiredCount':%d".formatted(service, service.desiredCount))
                .accepted();
          }
        });
  }

  /** Accepted work goes on without its definition. Mostly a new revision follows. */
  void deleteDefinition() {
    String stem = world.oneOf(List.of("job", "amazon"));
    int cores = 1 + world.random.nextInt(2);
    String revision = world.revision(stem + cores);
    boolean wasActive = model.settings.definitions.remove(revision);
    if (wasActive && stem.equals("amazon")) {
      product
          .batch("DeregisterJobDefinition", "'jobDefinition':'%s'".formatted(revision))
          .accepted();
    } else if (wasActive) {
      product
          .ecs("DeregisterTaskDefinition", "'taskDefinition':'%s'".formatted(revision))
          .accepted();
      product
          .ecs("DeleteTaskDefinitions", "'taskDefinitions':['%s']".formatted(revision))
          .accepted();
    }
    if (!world.oneIn(5)) {
      world.define(stem, cores);
    }
  }

  /** Creates the second cluster, or deletes it with its jobs and schedules. */
  void toggleCluster() {
    if (model.settings.clusters.add("other")) {
      product.ecs("CreateCluster", "'clusterName':'other'").accepted();
      return;
    }

    product.ecs("DeleteCluster", "'cluster':'other'").accepted();
    model.settings.clusters.remove("other");
    jobsOf("other").forEach(job -> job.cancel(Known.YES));
    model.schedules.values().stream()
        .filter(each -> each.terms.cluster().equals("other"))
        .forEach(each -> each.delete(world.now()));
  }

  /** Checks the answers of the verbs and the APIs, unless the cluster changes meanwhile. */
  void ask() {
    String cluster = anyCluster();
    List<Work> jobs = jobsOf(cluster).stream().limit(100).toList();
    List<Work> tasks = model.all(Kind.REQUEST).toList();
    long order = world.cluster.catalog().order();
    String list = product.verb("batch list --cluster " + cluster).accepted().text();
    Product.Answer wait = product.verb("batch wait --cluster " + cluster);
    JsonNode described =
        product.batch("DescribeJobs", "'jobs':" + quoted(jobs)).accepted().json().path("jobs");
    JsonNode ofEcs =
        product.ecs("DescribeTasks", "'tasks':" + quoted(tasks)).accepted().json().path("tasks");
    if (world.look() || world.cluster.catalog().order() != order) {
      return;
    }

    wait.asExpected(model.waitSucceeds(cluster));
    for (int index = 0; index < jobs.size(); index++) {
      checkJob(jobs.get(index), list, described.path(index).path("status").asString(""));
    }
    for (int index = 0; index < tasks.size() && model.isCalm(); index++) {
      String status = ofEcs.path(index).path("lastStatus").asString("");
      Reference.require(
          status.equals("PROVISIONING") == tasks.get(index).running.isEmpty(),
          "%s is described as %s",
          tasks.get(index),
          status);
    }
  }

  private void checkJob(Work job, String list, String statusOfAmazon) {
    Matcher line = Pattern.compile("(?m)^" + job + " +([A-Z]+) +(\\d+)/").matcher(list);
    Reference.require(line.find(), "%s is not listed", job);
    model.shown(job, World.outcome(line.group(1)));
    model.shownDone(job, Long.parseLong(line.group(2)));
    boolean isRight =
        job.outcome == null
            ? Set.of("PENDING", "RUNNABLE", "STARTING", "RUNNING").contains(statusOfAmazon)
            : statusOfAmazon.equals(job.outcome == Work.Outcome.SUCCEEDED ? "SUCCEEDED" : "FAILED");
    Reference.require(
        isRight || (job.mayEnd() && !model.isServed(Kind.JOB)),
        "%s is described as %s",
        job,
        statusOfAmazon);
  }

  /** An unknown name keeps the list from being empty. */
  private static List<String> quoted(List<Work> some) {
    return Stream.concat(some.stream().map(each -> each.name), Stream.of("unknown"))
        .map("'%s'"::formatted)
        .toList();
  }
}
