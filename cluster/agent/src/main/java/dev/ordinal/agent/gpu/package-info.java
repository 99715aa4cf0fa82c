/** Interprets what NVIDIA's driver says: which GPUs exist, which fail, and who uses them. PURE. */
@NullMarked
package dev.ordinal.agent.gpu;

import org.jspecify.annotations.NullMarked;
