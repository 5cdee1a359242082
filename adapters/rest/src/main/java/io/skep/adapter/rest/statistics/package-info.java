/// Routes for statistics of elements, instances, jobs, durations and usage.
@NullMarked
package io.skep.adapter.rest.statistics;

import org.jspecify.annotations.NullMarked;
