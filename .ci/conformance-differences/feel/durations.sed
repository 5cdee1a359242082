# A duration can be negated, as DMN defines. Zeebe 8.6.0 gives null.
s/"_18":null/"_18":"PT-1H"/
s/^(= -duration\("PT1H"\)): null/\1: "PT-1H"/
