/// Deletes the old versions of processes that nothing uses any more.
@NullMarked
package io.skep.devtools.versions;

import org.jspecify.annotations.NullMarked;
