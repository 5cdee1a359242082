/// Signatures.
@NullMarked
package io.skep.port.out.security;

import org.jspecify.annotations.NullMarked;
