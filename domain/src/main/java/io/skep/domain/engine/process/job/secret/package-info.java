/// References to secrets in variables, and where they stand. The engine never has a value.
@NullMarked
package io.skep.domain.engine.process.job.secret;

import org.jspecify.annotations.NullMarked;
