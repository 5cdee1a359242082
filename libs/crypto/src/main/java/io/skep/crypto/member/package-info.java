/// Mutual authentication of cluster members with a shared secret.
@NullMarked
package io.skep.crypto.member;

import org.jspecify.annotations.NullMarked;
