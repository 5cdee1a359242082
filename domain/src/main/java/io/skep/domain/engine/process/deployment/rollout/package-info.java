/// Which version of a process new instances get: the default version, or that of a rollout.
/// `admin.rollout` changes the setting.
@NullMarked
package io.skep.domain.engine.process.deployment.rollout;

import org.jspecify.annotations.NullMarked;
