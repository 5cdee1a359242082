/// Tracks which workers request jobs, and reports how each job type is served.
@NullMarked
package io.skep.gateway.workers;

import org.jspecify.annotations.NullMarked;
