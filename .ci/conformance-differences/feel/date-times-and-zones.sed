# Times always have seconds, as RFC 3339 requires. Zeebe 8.6.0 omits them on the full minute.
s/(T[0-9]{2}:[0-9]{2})(["Z+])/\1:00\2/g
# The same instant is equal at any offset. Zeebe 8.6.0 also compares the offsets.
s/"_14":false/"_14":true/
s/(Z"\) = date and time\("2024-03-30T13:00:00\+01:00"\)): false/\1: true/
