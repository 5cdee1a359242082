/// The routes for models that are not deployed.
@NullMarked
package io.skep.adapter.rest.draft;

import org.jspecify.annotations.NullMarked;
