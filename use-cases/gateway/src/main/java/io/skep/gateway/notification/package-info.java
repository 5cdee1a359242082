/// Finds new events in the history, and starts the processes that notify people of them.
@NullMarked
package io.skep.gateway.notification;

import org.jspecify.annotations.NullMarked;
