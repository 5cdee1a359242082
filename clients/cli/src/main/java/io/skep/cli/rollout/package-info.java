/// Commands that roll out, compare, promote and roll back process versions.
@NullMarked
package io.skep.cli.rollout;

import org.jspecify.annotations.NullMarked;
