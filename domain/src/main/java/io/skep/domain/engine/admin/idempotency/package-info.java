/// Idempotency keys: a request with a key runs once, and a repeat gets the first response.
@NullMarked
package io.skep.domain.engine.admin.idempotency;

import org.jspecify.annotations.NullMarked;
