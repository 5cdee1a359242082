/// The cloud identity of the gateway's own pod: who may use it, and its short-lived credentials.
@NullMarked
package io.skep.adapter.connector.identity;

import org.jspecify.annotations.NullMarked;
