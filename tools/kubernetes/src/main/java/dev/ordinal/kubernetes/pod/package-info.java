/**
 * A pod of the Helm chart: a copy of the webhook that also keeps its certificates, and holds a
 * replica of its store. The package {@code seats} decides which store that is.
 */
@NullMarked
package dev.ordinal.kubernetes.pod;

import org.jspecify.annotations.NullMarked;
