/// The worker that runs outbound connectors: inputs, secrets, results and errors.
@NullMarked
package io.skep.adapter.connector.job;

import org.jspecify.annotations.NullMarked;
