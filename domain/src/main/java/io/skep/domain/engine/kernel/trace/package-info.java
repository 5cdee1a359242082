/// Trace IDs, sampling, and the trace values that commands and rows carry.
@NullMarked
package io.skep.domain.engine.kernel.trace;

import org.jspecify.annotations.NullMarked;
