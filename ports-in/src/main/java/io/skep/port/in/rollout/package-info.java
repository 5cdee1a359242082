/// Staged versions, rollouts, and the comparison of two versions.
@NullMarked
package io.skep.port.in.rollout;

import org.jspecify.annotations.NullMarked;
