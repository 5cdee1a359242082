/// Files that processes refer to.
package io.skep.adapter.rest.document;
