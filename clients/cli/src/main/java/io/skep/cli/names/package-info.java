/// Reports names in a command's arguments that refer to nothing, with the nearest existing name.
@NullMarked
package io.skep.cli.names;

import org.jspecify.annotations.NullMarked;
