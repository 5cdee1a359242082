/// Exports and imports of running instances.
@NullMarked
package io.skep.gateway.transfer;

import org.jspecify.annotations.NullMarked;
