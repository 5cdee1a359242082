/// The strict view of the REST API, which omits the extensions that `openapi.yaml` marks.
@NullMarked
package io.skep.adapter.rest.strict;

import org.jspecify.annotations.NullMarked;
