/** The verbs that add and remove machines, tokens and profiles. */
@NullMarked
package dev.ordinal.node.verb;

import org.jspecify.annotations.NullMarked;
