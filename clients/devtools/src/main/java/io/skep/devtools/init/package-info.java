/// `skep init`, which creates a project.
@NullMarked
package io.skep.devtools.init;

import org.jspecify.annotations.NullMarked;
