/** The expected failures of all work on backups. */
@NullMarked
package dev.ordinal.backup.error;

import org.jspecify.annotations.NullMarked;
