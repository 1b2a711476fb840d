-- When an officer last reminded this person alone.
alter table roster_line add column reminded_at bigint;
