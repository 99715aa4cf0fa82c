/** How a machine joins a cluster, keeps its credentials current, and leaves. */
@NullMarked
package dev.ordinal.node.enrol;

import org.jspecify.annotations.NullMarked;
