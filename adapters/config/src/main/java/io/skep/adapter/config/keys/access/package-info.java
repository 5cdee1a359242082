/// Keys for authentication, identity providers and initial identity data.
@NullMarked
package io.skep.adapter.config.keys.access;

import org.jspecify.annotations.NullMarked;
