/// Measures the figures of `docs/reference/speed.md` on real brokers. The script
/// `testing/benchmarks/figures` runs it.
@NullMarked
package io.skep.benchmarks.figures;

import org.jspecify.annotations.NullMarked;
