/// Events that start a notifying process.
@NullMarked
package io.skep.port.in.notification;

import org.jspecify.annotations.NullMarked;
