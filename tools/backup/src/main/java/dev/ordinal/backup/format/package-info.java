/** The bytes of a backup, as {@code docs/internals/backup-format.md} describes them. */
@NullMarked
package dev.ordinal.backup.format;

import org.jspecify.annotations.NullMarked;
