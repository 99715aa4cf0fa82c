/** The metrics of a following backup. */
@NullMarked
package dev.ordinal.backup.metrics;

import org.jspecify.annotations.NullMarked;
