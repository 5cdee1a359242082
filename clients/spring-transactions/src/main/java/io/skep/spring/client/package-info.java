/// A small client of the gateway's REST API, for Java 17.
@NullMarked
package io.skep.spring.client;

import org.jspecify.annotations.NullMarked;
