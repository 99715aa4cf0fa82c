/** Acts when time has passed: on the limits of tasks, and on the quarantines of instances. */
@NullMarked
package dev.ordinal.manager.timers;

import org.jspecify.annotations.NullMarked;
