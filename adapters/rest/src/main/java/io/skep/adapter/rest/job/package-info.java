/// Routes for jobs, and for the limits and retry policies of job types.
@NullMarked
package io.skep.adapter.rest.job;

import org.jspecify.annotations.NullMarked;
