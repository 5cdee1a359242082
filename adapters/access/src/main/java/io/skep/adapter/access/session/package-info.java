/// Browser sessions, and signing in at an identity provider.
@NullMarked
package io.skep.adapter.access.session;

import org.jspecify.annotations.NullMarked;
