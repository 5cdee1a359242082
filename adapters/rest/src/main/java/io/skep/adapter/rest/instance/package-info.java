/// Routes for the details, traces and restarts of instances, and for message diagnosis.
@NullMarked
package io.skep.adapter.rest.instance;

import org.jspecify.annotations.NullMarked;
