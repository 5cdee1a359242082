/// What clients may learn of the secrets that models name.
@NullMarked
package io.skep.port.in.secret;

import org.jspecify.annotations.NullMarked;
