/// The request rate limits of tenants.
@NullMarked
package io.skep.port.in.rate;

import org.jspecify.annotations.NullMarked;
