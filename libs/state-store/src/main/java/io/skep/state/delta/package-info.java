/// Sends a follower the records of a snapshot that it lacks.
@NullMarked
package io.skep.state.delta;

import org.jspecify.annotations.NullMarked;
