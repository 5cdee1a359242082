/// The lowest layer of the engine: storage, messages between partitions and the record stream.
@NullMarked
package io.skep.domain.engine.kernel;

import org.jspecify.annotations.NullMarked;
