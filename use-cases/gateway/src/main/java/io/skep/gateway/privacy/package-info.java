/// Erasure of personal data.
@NullMarked
package io.skep.gateway.privacy;

import org.jspecify.annotations.NullMarked;
