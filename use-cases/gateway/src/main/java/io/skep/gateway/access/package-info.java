/// Maintains this node's copy of the identity data, from which callers get their permissions.
@NullMarked
package io.skep.gateway.access;

import org.jspecify.annotations.NullMarked;
