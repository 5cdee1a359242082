/// Call trees and restarts of process instances, and diagnosis of uncorrelated messages.
@NullMarked
package io.skep.gateway.instance;

import org.jspecify.annotations.NullMarked;
