package dev.ordinal.replay.measure;

import dev.ordinal.replay.trace.Period;

/** One time that a task held room on an instance. A preempted task waits again afterwards. */
public record Attempt(String instance, Period held, boolean preempted) {}
