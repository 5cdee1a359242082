/// Restarts of ended process instances. The gateway reads the ended instance from the history, and
/// the engine starts the new instance, at most once.
@NullMarked
package io.skep.domain.engine.operation.restart;

import org.jspecify.annotations.NullMarked;
