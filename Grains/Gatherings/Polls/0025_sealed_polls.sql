-- The result of a closed poll is in the log.
delete from ballot_count where gathering in (select id from gathering where state in ('Closed', 'Signed'));

-- By how much the clock on the wall was set since the room opened, in milliseconds.
alter table gathering add column clock_set bigint not null default 0;
