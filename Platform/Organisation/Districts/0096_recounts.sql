-- 1: count this again in the next round, however lately it was counted.
alter table district_tally add column due bigint not null default 0;
create index district_tally_path on district_tally (path);
