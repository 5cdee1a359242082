/// User tasks: their forms and variables, the inbox and the worklist.
@NullMarked
package io.skep.gateway.task;

import org.jspecify.annotations.NullMarked;
