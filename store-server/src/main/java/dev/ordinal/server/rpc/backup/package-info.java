/** The service {@code ordinal.backup.v1.Backup}. */
@NullMarked
package dev.ordinal.server.rpc.backup;

import org.jspecify.annotations.NullMarked;
