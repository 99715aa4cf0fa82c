/** What a checkout has: its files, its modules and its tests. */
@NullMarked
package dev.ordinal.ci.project;

import org.jspecify.annotations.NullMarked;
