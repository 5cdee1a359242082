/// Listing and resolving the secrets that models refer to.
@NullMarked
package io.skep.port.in.secret;

import org.jspecify.annotations.NullMarked;
