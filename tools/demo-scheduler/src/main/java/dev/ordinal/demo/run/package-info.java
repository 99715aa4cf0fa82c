/** What the demo asks of its schedulers, and how it counts their results. */
@NullMarked
package dev.ordinal.demo.run;

import org.jspecify.annotations.NullMarked;
