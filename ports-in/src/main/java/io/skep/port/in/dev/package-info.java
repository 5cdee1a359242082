/// The port through which the console edits the folder of `skep dev`.
@NullMarked
package io.skep.port.in.dev;

import org.jspecify.annotations.NullMarked;
