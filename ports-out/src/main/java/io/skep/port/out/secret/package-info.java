/// Where the values of the secrets that models name come from.
@NullMarked
package io.skep.port.out.secret;

import org.jspecify.annotations.NullMarked;
