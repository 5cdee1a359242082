/// The email connector, which sends mail by SMTP.
@NullMarked
package io.skep.adapter.connector.email;

import org.jspecify.annotations.NullMarked;
