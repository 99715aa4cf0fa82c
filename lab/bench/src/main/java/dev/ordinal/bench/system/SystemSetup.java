package dev.ordinal.bench.system;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a system is started.
 *
 * @param programs the servers of other systems, by system; a missing one is sought on the PATH
 * @param memory the option {@code --memory} of Ordinal's replicas; null: their default
 * @param delay stands between the replicas
 * @param variant values for the {@link Setting}s of the replicas; the others keep their defaults
 */
public record SystemSetup(
    int replicas,
    Map<String, Path> programs,
    @Nullable String memory,
    PeerDelay delay,
    Map<String, String> variant) {}
