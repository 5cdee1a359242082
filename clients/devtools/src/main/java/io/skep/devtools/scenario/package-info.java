/// `skep test`: reads scenario files, runs them, and reports the results.
@NullMarked
package io.skep.devtools.scenario;

import org.jspecify.annotations.NullMarked;
