/// Traces of process instances: their ids, their sampling, and the spans that a turn ends.
@NullMarked
package io.skep.domain.engine.process.trace;

import org.jspecify.annotations.NullMarked;
