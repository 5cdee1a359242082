/// Serves identity data to gateways.
@NullMarked
package io.skep.partition.directory;

import org.jspecify.annotations.NullMarked;
