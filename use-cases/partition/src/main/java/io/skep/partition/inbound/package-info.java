/// Serves the list of deployed inbound connectors to gateways.
@NullMarked
package io.skep.partition.inbound;

import org.jspecify.annotations.NullMarked;
