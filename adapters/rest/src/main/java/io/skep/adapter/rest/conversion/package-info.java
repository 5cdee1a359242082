/// Converts Camunda 7 and Operaton models for clients that cannot run the converter themselves.
@NullMarked
package io.skep.adapter.rest.conversion;

import org.jspecify.annotations.NullMarked;
