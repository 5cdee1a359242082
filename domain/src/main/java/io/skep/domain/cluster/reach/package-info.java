/// Which members can send requests to which brokers, and which brokers should therefore lead.
@NullMarked
package io.skep.domain.cluster.reach;

import org.jspecify.annotations.NullMarked;
