/// Converts DMN files.
@NullMarked
package io.skep.converter.dmn;

import org.jspecify.annotations.NullMarked;
