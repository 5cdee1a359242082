/// The `ExternalTaskService`, on the jobs that other workers would serve.
@NullMarked
package io.skep.camunda7.externaltask;

import org.jspecify.annotations.NullMarked;
