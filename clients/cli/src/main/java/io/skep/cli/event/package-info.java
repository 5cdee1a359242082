/// Commands for messages, signals and timers.
@NullMarked
package io.skep.cli.event;

import org.jspecify.annotations.NullMarked;
