/** Shows a report as a table, as JSON, or as a page. */
@NullMarked
package dev.ordinal.replay.report;

import org.jspecify.annotations.NullMarked;
