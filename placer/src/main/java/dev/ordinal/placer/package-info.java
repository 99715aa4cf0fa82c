/**
 * PURE. The placer: one more competing scheduler, which the leader hosts. placer/README.md explains
 * its design.
 */
@NullMarked
package dev.ordinal.placer;

import org.jspecify.annotations.NullMarked;
