/// Fills secrets into jobs on their way to workers, and shows them to clients that may see them.
@NullMarked
package io.skep.gateway.secret;

import org.jspecify.annotations.NullMarked;
