/// Camunda 7's rules for variables, which apply to processes that the converter has marked.
@NullMarked
package io.skep.domain.engine.process.camunda7;

import org.jspecify.annotations.NullMarked;
