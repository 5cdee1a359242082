/// The SendGrid connector.
@NullMarked
package io.skep.adapter.connector.sendgrid;

import org.jspecify.annotations.NullMarked;
