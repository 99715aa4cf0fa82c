/**
 * JMH benchmarks of hand-written code beside the library's way (lab/microbench/README.md). They are
 * test sources, each in the package of the code that it measures.
 */
@NullMarked
package dev.ordinal.microbench;

import org.jspecify.annotations.NullMarked;
