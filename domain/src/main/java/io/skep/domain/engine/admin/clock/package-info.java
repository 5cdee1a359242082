/// Pinning and resetting the clock of the engine, for tests of processes.
@NullMarked
package io.skep.domain.engine.admin.clock;

import org.jspecify.annotations.NullMarked;
