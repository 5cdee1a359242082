/// Commands that start, inspect and change process instances.
@NullMarked
package io.skep.cli.instance;

import org.jspecify.annotations.NullMarked;
