/// Certificates and private keys for TLS, which can be renewed while a process runs.
package io.skep.crypto.tls;
