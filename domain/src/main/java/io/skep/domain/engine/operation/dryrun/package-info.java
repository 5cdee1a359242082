/// Dry runs, which show the effect of a command without changing the state.
@NullMarked
package io.skep.domain.engine.operation.dryrun;

import org.jspecify.annotations.NullMarked;
