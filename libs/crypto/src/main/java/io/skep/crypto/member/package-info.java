/// How members of a cluster prove themselves to each other by a shared secret.
@NullMarked
package io.skep.crypto.member;

import org.jspecify.annotations.NullMarked;
