/// Signatures.
package io.skep.port.out.security;
