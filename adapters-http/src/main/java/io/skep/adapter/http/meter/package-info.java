/// The meters that `/metrics` shows.
package io.skep.adapter.http.meter;
