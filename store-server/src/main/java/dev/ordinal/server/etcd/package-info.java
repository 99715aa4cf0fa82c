/**
 * etcd's v3 API, served from the same store. {@code kv} translates requests, {@code call} admits
 * and answers calls, {@code service} and {@code watch} have the gRPC services, and {@code gateway}
 * serves them as JSON.
 */
@NullMarked
package dev.ordinal.server.etcd;

import org.jspecify.annotations.NullMarked;
