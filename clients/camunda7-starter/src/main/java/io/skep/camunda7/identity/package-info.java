/// The `IdentityService`: the authenticated user, and a directory in the application's database.
@NullMarked
package io.skep.camunda7.identity;

import org.jspecify.annotations.NullMarked;
