# Times always have seconds, as RFC 3339 requires. Zeebe 8.6.0 omits them on the full minute.
s/T00:00Z/T00:00:00Z/
