# Run these scenarios with: skep test examples/order.test.yaml
models: order.bpmn
process: order
workers:
  "*": complete

scenarios:
  - name: A small order is shipped at once
    variables: {amount: 20}
    expect:
      path: [ordered, collect-payment, is-large, ship-parcel, shipped]

  - name: A large order waits for three seconds
    variables: {amount: 5000}
    steps:
      - wait: 2s
      - expect: {waitsAt: time-to-cancel}
      - wait: 1s
    expect:
      state: completed

  - name: A payment that keeps failing raises an incident
    variables: {amount: 20}
    workers:
      collect-payment: {fail: The bank does not respond}
    expect:
      incidents:
        - {element: collect-payment, type: JOB_NO_RETRIES, message: does not respond}
      notVisited: ship-parcel
