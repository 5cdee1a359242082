/// Commands for people at a terminal.
@NullMarked
package io.skep.cli;

import org.jspecify.annotations.NullMarked;
