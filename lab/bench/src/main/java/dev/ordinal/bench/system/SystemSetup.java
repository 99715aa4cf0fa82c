package dev.ordinal.bench.system;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How a system is started.
 *
 * @param etcd the program etcd; null: the one on the PATH
 */
public record SystemSetup(int replicas, @Nullable Path etcd) {}
