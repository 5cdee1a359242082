/// Connectors: clients of the gateway's ports that call other systems, or are called by them.
@NullMarked
package io.skep.adapter.connector;

import org.jspecify.annotations.NullMarked;
