/// Work on models that are not deployed. It stores nothing.
@NullMarked
package io.skep.port.in.draft;

import org.jspecify.annotations.NullMarked;
