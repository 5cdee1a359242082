# Run these scenarios with: skep test examples/model/calls
process: fulfillment
variables:
  order: {id: A-17, address: "1 Main Street, Bern"}

scenarios:
  - name: The child gets the address and returns the tracking ID
    steps:
      - complete: book-courier
        input: {address: "1 Main Street, Bern", order: null}
        variables: {accepted: true, trackingId: T-1}
    expect:
      path: [order-packed, ship-order, shipped]
      variables: {trackingId: T-1, accepted: null}

  - name: The parent catches an error of the child
    steps:
      - complete: book-courier
        variables: {accepted: false}
      - complete: call-customer
    expect:
      path: [order-packed, ship-order, undeliverable, call-customer, not-shipped]
      variables: {accepted: null}

  - name: A mock replaces the child
    mocks:
      processes:
        shipping: {variables: {trackingId: T-2}}
    expect:
      state: completed
      variables: {trackingId: T-2}
