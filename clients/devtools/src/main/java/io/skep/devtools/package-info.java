/// Commands that run the engine in memory, without a broker (ADR 87).
@NullMarked
package io.skep.devtools;

import org.jspecify.annotations.NullMarked;
