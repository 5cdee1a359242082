/// The ports for working on user tasks.
@NullMarked
package io.skep.port.in.task;

import org.jspecify.annotations.NullMarked;
