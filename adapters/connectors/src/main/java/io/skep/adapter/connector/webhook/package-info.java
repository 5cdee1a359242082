/// The webhook connector: requests to `/inbound/CONTEXT` become instances and messages.
@NullMarked
package io.skep.adapter.connector.webhook;

import org.jspecify.annotations.NullMarked;
