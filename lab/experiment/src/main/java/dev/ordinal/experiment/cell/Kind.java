package dev.ordinal.experiment.cell;

/** A kind of jobs with the same decision time. */
public record Kind(String name, DecisionTime thinking) {}
