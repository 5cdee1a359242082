/// Finds, converts and deploys the application's models.
@NullMarked
package io.skep.camunda7.deployment;

import org.jspecify.annotations.NullMarked;
