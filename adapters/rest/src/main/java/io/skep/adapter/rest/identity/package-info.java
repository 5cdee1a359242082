/// Routes for users, groups, roles, tenants and authorizations.
@NullMarked
package io.skep.adapter.rest.identity;

import org.jspecify.annotations.NullMarked;
