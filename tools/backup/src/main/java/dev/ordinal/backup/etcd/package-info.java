/** Reads a running etcd, and turns it into the base of a backup, from which a restore builds. */
@NullMarked
package dev.ordinal.backup.etcd;

import org.jspecify.annotations.NullMarked;
