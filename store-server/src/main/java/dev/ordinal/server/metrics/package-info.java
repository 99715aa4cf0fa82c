/**
 * Metrics, liveness and readiness over HTTP. This is the only package that uses Micrometer. It only
 * reads the server's counters.
 */
@NullMarked
package dev.ordinal.server.metrics;

import org.jspecify.annotations.NullMarked;
