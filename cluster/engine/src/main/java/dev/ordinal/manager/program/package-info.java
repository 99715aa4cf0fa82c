/** What the programs around a cluster share: options, exit codes, signatures, the auditor. */
@NullMarked
package dev.ordinal.manager.program;

import org.jspecify.annotations.NullMarked;
