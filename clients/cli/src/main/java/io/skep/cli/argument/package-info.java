/// Options and argument parsers that several commands share.
@NullMarked
package io.skep.cli.argument;

import org.jspecify.annotations.NullMarked;
