/** The bytes of a backup, as {@code tools/backup/README.md} describes them. */
@NullMarked
package dev.ordinal.backup.format;

import org.jspecify.annotations.NullMarked;
