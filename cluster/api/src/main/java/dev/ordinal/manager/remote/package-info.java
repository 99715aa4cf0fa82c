/** How the verbs of {@code ordinal cluster} find a manager and call it. */
@NullMarked
package dev.ordinal.manager.remote;

import org.jspecify.annotations.NullMarked;
