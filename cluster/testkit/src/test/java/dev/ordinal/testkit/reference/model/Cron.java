package dev.ordinal.testkit.reference.model;

import java.util.HashSet;
import java.util.Set;

/** A schedule that is due every few minutes. */
public final class Cron {
  private static final long MINUTE = 60_000;

  public final String name;
  public final Terms terms;
  public final int minutes;
  public final String overlap;
  public String definition = "";
  private final long createdAt;
  private final Set<Long> times = new HashSet<>();
  private long deletedAt = Long.MAX_VALUE;

  /** The last time at which a run had not ended. */
  long busyAt;

  public Cron(String name, Terms terms, int minutes, String overlap, long createdAt) {
    this.name = name;
    this.terms = terms;
    this.minutes = minutes;
    this.overlap = overlap;
    this.createdAt = createdAt;
  }

  public boolean exists() {
    return deletedAt == Long.MAX_VALUE;
  }

  public void delete(long now) {
    deletedAt = Math.min(deletedAt, now);
  }

  boolean forbidsOverlap() {
    return exists() && !overlap.equals("allow");
  }

  long lastDue(long now) {
    return now - now % (minutes * MINUTE);
  }

  /** Checks the time of a new run, and returns that run. */
  Work run(String job, long time, long now) {
    Reference.require(
        lastDue(time) == time && createdAt <= time && time <= Math.min(now, deletedAt),
        "%s is not due",
        job);
    Reference.require(times.add(time), "%s is submitted twice", job);
    Work run = new Work(job, terms, time);
    run.schedule = this;
    run.definition = definition;
    return run;
  }

  /** Checks that the last time has its run, unless an earlier run was in the way. */
  void requireRun(long now) {
    long due = lastDue(now);
    boolean isOwed =
        exists() && due > createdAt + Reference.REACTION && now > due + Reference.REACTION;
    Reference.require(
        !isOwed || times.contains(due) || (forbidsOverlap() && busyAt >= due),
        "%s has missed a time",
        name);
  }
}
