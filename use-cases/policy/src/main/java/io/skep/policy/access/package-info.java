/// Decides which requests a caller may make, the same for every API.
@NullMarked
package io.skep.policy.access;

import org.jspecify.annotations.NullMarked;
