package dev.ordinal.placer.fit;

import java.util.List;

/**
 * Where one task fits.
 *
 * @param picks the machine's own pool, and then what the local demands take
 */
public record Seat(Machine machine, List<Pick> picks) {}
