/// Limits the request rates of tenants.
@NullMarked
package io.skep.gateway.rate;

import org.jspecify.annotations.NullMarked;
