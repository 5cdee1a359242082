/// Conditional events, which occur when a condition on variables becomes true.
@NullMarked
package io.skep.domain.engine.process.condition;

import org.jspecify.annotations.NullMarked;
