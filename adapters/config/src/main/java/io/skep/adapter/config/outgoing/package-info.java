/// The proxy and the certificate authorities of outgoing calls, and how they are read from text.
@NullMarked
package io.skep.adapter.config.outgoing;

import org.jspecify.annotations.NullMarked;
