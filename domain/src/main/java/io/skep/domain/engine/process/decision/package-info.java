/// Evaluation of deployed DMN decisions.
@NullMarked
package io.skep.domain.engine.process.decision;

import org.jspecify.annotations.NullMarked;
