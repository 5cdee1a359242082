/// Queues postponed steps by process, and decides which processes may run.
@NullMarked
package io.skep.domain.engine.process.queue;

import org.jspecify.annotations.NullMarked;
