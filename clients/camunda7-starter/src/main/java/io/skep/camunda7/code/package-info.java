/// Runs delegates, listeners, expressions and scripts.
@NullMarked
package io.skep.camunda7.code;

import org.jspecify.annotations.NullMarked;
