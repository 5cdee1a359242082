/// Signing texts with a secret key.
package io.skep.port.out.security;
