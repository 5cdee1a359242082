# Run these scenarios with: skep test examples/model/multi-instance
process: packing
workers:
  pack-item: {variables: {weight: 100}}
  check-parcel: {variables: {parcelOk: true}}

scenarios:
  - name: The weights have the order of the items
    variables: {items: [pen, ink]}
    steps:
      - complete: pack-item
        where: {item: ink}
        variables: {weight: 80}
      - complete: pack-item
        where: {item: pen}
        variables: {weight: 20}
      - complete: check-parcel
        input: {expectedWeight: 100}
        variables: {parcelOk: true}
    expect:
      state: completed
      variables: {weights: [20, 80], weight: null}

  - name: An incomplete parcel is packed again
    variables: {items: [pen]}
    workers:
      check-parcel: [{variables: {parcelOk: false}}, {variables: {parcelOk: true}}]
    expect:
      path: [order-paid,
             pack-again, pack-item, check-parcel, is-complete,
             pack-again, pack-item, check-parcel, is-complete,
             packed]

  - name: An empty list skips the task
    variables: {items: []}
    expect:
      state: completed
      notVisited: pack-item
      variables: {weights: []}

  - name: A missing list raises an incident
    expect:
      incidents:
        - {element: pack-item, type: EXTRACT_VALUE_ERROR}
