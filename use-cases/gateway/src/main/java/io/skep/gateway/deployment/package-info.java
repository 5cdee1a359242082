/// Rollouts, and checks around deployments and deletions that need more than one partition's state.
@NullMarked
package io.skep.gateway.deployment;

import org.jspecify.annotations.NullMarked;
