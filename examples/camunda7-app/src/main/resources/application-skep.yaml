skep.client.address: http://localhost:8080
