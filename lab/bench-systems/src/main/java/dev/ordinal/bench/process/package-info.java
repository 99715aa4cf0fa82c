/** The replicas of other systems as processes of this machine. */
@NullMarked
package dev.ordinal.bench.process;

import org.jspecify.annotations.NullMarked;
