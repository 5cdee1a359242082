/// Starts the traces of process instances, and builds the spans that a turn ends.
@NullMarked
package io.skep.domain.engine.process.trace;

import org.jspecify.annotations.NullMarked;
