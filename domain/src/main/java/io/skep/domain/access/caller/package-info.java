/// The sender of a request, and its effective roles, tenants and permissions.
@NullMarked
package io.skep.domain.access.caller;

import org.jspecify.annotations.NullMarked;
