/// Limits, pauses and retry policies for all jobs of a type or process, known on every partition.
@NullMarked
package io.skep.domain.engine.process.job.type;

import org.jspecify.annotations.NullMarked;
