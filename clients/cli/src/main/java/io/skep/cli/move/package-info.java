/// Commands that convert models, and import and export instances.
@NullMarked
package io.skep.cli.move;

import org.jspecify.annotations.NullMarked;
