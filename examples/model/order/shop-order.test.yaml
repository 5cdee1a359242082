# Run these scenarios with: skep test examples/model/order
process: shop-order
variables: {orderId: A-17, items: [pen, ink], amount: 40, newCustomer: false}
workers:
  reserve-item: [{variables: {reservationId: R-1}}, {variables: {reservationId: R-2}}]
  ship-order: complete

scenarios:
  - name: A small order is shipped when it is paid
    steps:
      - publish: order-paid
        correlationKey: A-17
    expect:
      visited: Shipped
      notVisited: Review order
      variables: {risk: low, reservations: [R-1, R-2]}

  - name: An unpaid order releases its stock after 7 days
    steps:
      - wait: 7d
      - complete: Release stock
        input: {reservations: [R-1, R-2]}
    expect:
      visited: Canceled
      notVisited: Ship order

  - name: A large order continues after approval
    variables: {amount: 5000}
    steps:
      - complete: Review order
        variables: {approved: true}
        formFields: [approved]
    expect:
      waitsAt: Wait for payment

  - name: A rejected order reserves nothing
    variables: {amount: 300, newCustomer: true}
    steps:
      - complete: Review order
        variables: {approved: false}
    expect:
      visited: Rejected
      notVisited: Reserve item
