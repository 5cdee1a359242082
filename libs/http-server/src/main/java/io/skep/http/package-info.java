/// The HTTP/1.1 server under the REST API and the Monitoring API, with the guards that both need.
@NullMarked
package io.skep.http;

import org.jspecify.annotations.NullMarked;
