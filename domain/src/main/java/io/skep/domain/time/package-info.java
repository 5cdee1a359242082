/// Notations of time and growing pauses, for all modules of the server.
@NullMarked
package io.skep.domain.time;

import org.jspecify.annotations.NullMarked;
