/// The routes and cookies by which browsers sign in and out.
@NullMarked
package io.skep.adapter.rest.session;

import org.jspecify.annotations.NullMarked;
