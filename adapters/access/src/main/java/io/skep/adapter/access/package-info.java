/// Authentication of callers by passwords and tokens.
@NullMarked
package io.skep.adapter.access;

import org.jspecify.annotations.NullMarked;
