/// Routing, authorization and parsing of REST requests.
@NullMarked
package io.skep.adapter.rest.http;

import org.jspecify.annotations.NullMarked;
