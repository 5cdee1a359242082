/// References to secrets in variables, and their positions. The engine never sees a secret's value.
@NullMarked
package io.skep.domain.engine.process.job.secret;

import org.jspecify.annotations.NullMarked;
