/// `/engine-rest`: the part of Camunda 7's REST API that external task workers and simple clients
/// use, translated to `/v2`.
@NullMarked
package io.skep.adapter.rest.camunda7;

import org.jspecify.annotations.NullMarked;
