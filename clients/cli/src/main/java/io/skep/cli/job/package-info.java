/// Commands for jobs, job types and workers.
@NullMarked
package io.skep.cli.job;

import org.jspecify.annotations.NullMarked;
