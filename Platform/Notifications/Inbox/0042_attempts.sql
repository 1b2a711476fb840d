-- So many attempts one after the other came to the same.
alter table reach add column times bigint not null default 1;
-- When the next message would have left, had the member not read the line: what officers see does not change by that.
alter table inbox add column turn_at bigint;
