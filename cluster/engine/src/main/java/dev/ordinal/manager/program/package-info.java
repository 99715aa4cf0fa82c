/** What the programs around a cluster share: options, exit codes, signatures, the auditor. */
@Internal
@NullMarked
package dev.ordinal.manager.program;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
