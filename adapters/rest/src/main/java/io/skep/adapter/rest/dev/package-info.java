/// The routes that only `skep dev` has.
@NullMarked
package io.skep.adapter.rest.dev;

import org.jspecify.annotations.NullMarked;
