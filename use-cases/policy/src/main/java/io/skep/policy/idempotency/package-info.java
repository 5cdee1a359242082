/// Runs a request at most once for its idempotency key.
@NullMarked
package io.skep.policy.idempotency;

import org.jspecify.annotations.NullMarked;
