/// The store of the secrets that models name: a directory, the environment, or both.
@NullMarked
package io.skep.adapter.secret;

import org.jspecify.annotations.NullMarked;
