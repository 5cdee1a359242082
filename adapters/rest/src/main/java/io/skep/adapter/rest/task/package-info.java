/// Routes that read and search user tasks.
@NullMarked
package io.skep.adapter.rest.task;

import org.jspecify.annotations.NullMarked;
