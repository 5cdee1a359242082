/// The REST API `/v2` and the console.
@NullMarked
package io.skep.adapter.rest;

import org.jspecify.annotations.NullMarked;
