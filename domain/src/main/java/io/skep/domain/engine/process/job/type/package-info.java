/// What is set for all jobs of a type or of a process, and known on every partition.
@NullMarked
package io.skep.domain.engine.process.job.type;

import org.jspecify.annotations.NullMarked;
