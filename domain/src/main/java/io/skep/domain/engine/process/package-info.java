/// The layer that executes processes: elements, jobs, timers, messages, variables and incidents.
@NullMarked
package io.skep.domain.engine.process;

import org.jspecify.annotations.NullMarked;
