-- Stands for the outbox of an application that uses the same database as the tests.
create table if not exists skep_outbox as select 'of production' as command_id;
