/// Evaluation of a FEEL expression for a client.
@NullMarked
package io.skep.domain.engine.process.evaluation;

import org.jspecify.annotations.NullMarked;
