/// Commands for user tasks.
@NullMarked
package io.skep.cli.task;

import org.jspecify.annotations.NullMarked;
