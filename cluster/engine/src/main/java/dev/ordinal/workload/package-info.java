/**
 * A workload is the service, daemon or job that owns a group of tasks. This package reads their
 * rows, so that the engine needs to know no scheduler.
 */
@Internal
@NullMarked
package dev.ordinal.workload;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
