# Times always have seconds, as RFC 3339 requires. Zeebe 8.6.0 omits them on the full minute.
s/"(08:15|23:59|00:30)"/"\1:00"/g
