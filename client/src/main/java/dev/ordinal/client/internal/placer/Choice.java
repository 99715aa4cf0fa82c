package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The functions of a task, as data.
 *
 * @param allowed null for any machine
 * @param preferred the machines to try first, the best first
 */
record Choice(@Nullable MachineList allowed, List<Key> preferred) {}
