package dev.ordinal.placer.request;

import java.util.List;

/**
 * A number that an index keeps for each machine, about the pools or names under it: how much of
 * {@code dimension} each of the best {@code count} candidates has, or how many names are free.
 *
 * @param dimension empty for names, and for pools from which no amount is asked
 */
public record Gauge(List<Template> candidates, int count, boolean isName, String dimension) {}
