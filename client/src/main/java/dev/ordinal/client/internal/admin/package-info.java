/** Implements the calls for operators, and those of programs that make backups. */
@Internal
@NullMarked
package dev.ordinal.client.internal.admin;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
