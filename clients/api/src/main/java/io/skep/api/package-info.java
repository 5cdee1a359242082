/// The Java client of the REST API. The records of `io.skep.api.model` are generated from
/// `openapi.yaml` by the build.
@NullMarked
package io.skep.api;

import org.jspecify.annotations.NullMarked;
