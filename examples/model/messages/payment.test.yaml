# Run these scenarios with: skep test examples/model/messages
process: payment
workers:
  send-invoice: complete

scenarios:
  - name: A payment reaches its order
    variables: {orderId: A-17}
    steps:
      - expect: {waitsAt: wait-for-payment}
      - publish: payment-received
        correlationKey: A-17
        variables: {paidAmount: 40}
    expect:
      path: [order-placed, send-invoice, wait-for-payment, paid]
      variables: {paidAmount: 40}

  - name: An early payment waits in the buffer
    variables: {orderId: A-17}
    steps:
      - publish: payment-received
        correlationKey: A-17
        timeToLive: 1h
      - complete: send-invoice
    expect:
      state: completed

  - name: An early payment without a time to live is lost
    variables: {orderId: A-17}
    steps:
      - publish: payment-received
        correlationKey: A-17
        timeToLive: 0s
      - complete: send-invoice
    expect:
      waitsAt: wait-for-payment

  - name: A cancellation ends the wait
    variables: {orderId: A-17}
    steps:
      - publish: order-canceled
        correlationKey: A-17
    expect:
      path: [..., wait-for-payment, customer-cancels, canceled]

  - name: A missing order ID raises an incident
    expect:
      incidents:
        - {element: wait-for-payment, type: EXTRACT_VALUE_ERROR}
