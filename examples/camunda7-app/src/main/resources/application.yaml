server.port: 8081
spring:
  application.name: shop
  datasource:
    url: jdbc:postgresql://localhost:5432/postgres
    username: shop
  jpa:
    hibernate.ddl-auto: update
    open-in-view: false
