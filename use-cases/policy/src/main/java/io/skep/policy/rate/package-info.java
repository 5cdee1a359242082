/// Decides which requests count against a rate limit, and counts them.
@NullMarked
package io.skep.policy.rate;

import org.jspecify.annotations.NullMarked;
