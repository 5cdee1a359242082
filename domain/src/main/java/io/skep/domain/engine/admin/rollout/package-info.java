/// The commands that roll out, promote and roll back process versions, and the guard of a rollout.
@NullMarked
package io.skep.domain.engine.admin.rollout;

import org.jspecify.annotations.NullMarked;
