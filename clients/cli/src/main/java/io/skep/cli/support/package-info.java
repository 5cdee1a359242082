/// The support bundle: collects the status of all brokers, and removes secrets and variables.
@NullMarked
package io.skep.cli.support;

import org.jspecify.annotations.NullMarked;
