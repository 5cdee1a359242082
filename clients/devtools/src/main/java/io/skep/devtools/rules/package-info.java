/// The deployed versions whose results depend on their model rules.
@NullMarked
package io.skep.devtools.rules;

import org.jspecify.annotations.NullMarked;
