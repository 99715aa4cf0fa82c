/** Decides which transactions keep the pools equal to the nodes and pods of Kubernetes. PURE. */
@NullMarked
package dev.ordinal.kubernetes.plan;

import org.jspecify.annotations.NullMarked;
