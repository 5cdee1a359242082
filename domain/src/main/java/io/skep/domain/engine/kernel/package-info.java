/// The lowest layer of the engine: storage, messages between partitions, and the permissions, audit
/// entries and traces that all concepts share.
@NullMarked
package io.skep.domain.engine.kernel;

import org.jspecify.annotations.NullMarked;
