/// The REST connector.
@NullMarked
package io.skep.adapter.connector.rest;

import org.jspecify.annotations.NullMarked;
