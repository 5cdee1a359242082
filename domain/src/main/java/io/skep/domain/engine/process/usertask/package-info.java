/// User tasks: their state, assignment and completion.
@NullMarked
package io.skep.domain.engine.process.usertask;

import org.jspecify.annotations.NullMarked;
