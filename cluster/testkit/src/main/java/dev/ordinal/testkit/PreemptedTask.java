package dev.ordinal.testkit;

import dev.ordinal.manager.model.Task;

/**
 * A task that was preempted, and its preemptor.
 *
 * @param task the victim; it may still be stopping
 * @param byGroup the task group of the preemptor, such as {@code service:web}, {@code job:train} or
 *     {@code scheduler:mine}
 * @param byShare the share of the preemptor
 * @param byPrecedence the precedence of the preemptor
 */
public record PreemptedTask(Task task, String byGroup, String byShare, int byPrecedence) {}
