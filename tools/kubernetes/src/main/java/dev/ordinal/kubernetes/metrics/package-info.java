/** The metrics of the webhook. */
@NullMarked
package dev.ordinal.kubernetes.metrics;

import org.jspecify.annotations.NullMarked;
