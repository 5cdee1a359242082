/// Tells gateways which inbound connectors are deployed.
@NullMarked
package io.skep.partition.inbound;

import org.jspecify.annotations.NullMarked;
