/// What an audit entry belongs to. The entries themselves are declared with `kernel.audit`.
@NullMarked
package io.skep.domain.engine.process.audit;

import org.jspecify.annotations.NullMarked;
