-- Copies the 100 instances of a history with their variables until there are $count, each a millisecond after the last.
-- Elements and jobs are left out: the searches that are measured read none.
PRAGMA synchronous = OFF;
PRAGMA cache_size = -200000;
BEGIN;
CREATE TEMP TABLE copy(number INTEGER PRIMARY KEY, shift INTEGER);
INSERT INTO copy
  WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c WHERE n + 1 < $count / 100) SELECT n, n * 100000 FROM c;
CREATE TEMP TABLE first_instance AS
  SELECT *, row_number() OVER (ORDER BY id) AS rank, max(startDate) OVER () AS last FROM process_instance ORDER BY id;
CREATE TEMP TABLE first_variable AS SELECT * FROM variable ORDER BY id;
CREATE TEMP TABLE first_entry AS SELECT hash, id FROM value_index ORDER BY hash, id;

-- The oldest tenth is of the process 'early'.
INSERT INTO process_instance(id, place, flows, startDate, state)
  SELECT i.id + c.shift,
    iif(c.number * 1000 < $count, (SELECT min(id) FROM place WHERE processDefinitionId = 'early'), i.place),
    i.flows, i.last + c.number * 100 + i.rank, i.state
  FROM copy c CROSS JOIN first_instance i;
UPDATE process_instance SET place = (SELECT min(id) FROM place WHERE processDefinitionId = 'most')
  WHERE place = (SELECT min(id) FROM place WHERE processDefinitionId = 'early')
    AND id > (SELECT min(id) FROM first_instance) + $count * 100;
INSERT INTO variable(id, name, value, isTruncated, scopeKey, processInstanceKey)
  SELECT v.id + c.shift, v.name, v.value, v.isTruncated, v.scopeKey + c.shift, v.processInstanceKey + c.shift
  FROM copy c CROSS JOIN first_variable v;
-- Blocks of 8,192 entries, as a broker makes them.
INSERT INTO value_index
  SELECT 2 + c.number * (SELECT count(*) FROM first_entry) / 8192, e.hash, e.id + c.shift
  FROM copy c CROSS JOIN first_entry e;
-- The broker counts anew.
DROP TABLE IF EXISTS instance_count;
DROP TABLE IF EXISTS job_sum;
DROP TABLE IF EXISTS element_instance_sum;
COMMIT;
