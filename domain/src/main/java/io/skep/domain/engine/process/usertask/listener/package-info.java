/// Global listeners of user tasks, which run as jobs.
@NullMarked
package io.skep.domain.engine.process.usertask.listener;

import org.jspecify.annotations.NullMarked;
