/** The commands of Amazon's ecs-cli, for a cluster manager. */
@NullMarked
package dev.ordinal.ecscli;

import org.jspecify.annotations.NullMarked;
