/// Commands for sign-in, users, authorizations and the audit log.
@NullMarked
package io.skep.cli.access;

import org.jspecify.annotations.NullMarked;
