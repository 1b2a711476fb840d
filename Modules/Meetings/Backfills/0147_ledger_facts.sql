-- What a table of past meetings says beside names. The counts stand until the last person has been marked.
alter table late_entry add column counted_expected bigint;
alter table late_entry add column counted_present bigint;
alter table late_entry add column counted_excused bigint;

-- The further kinds that the meeting was held as, with spaces between. Null: it is not from a table.
alter table late_entry add column also_kinds ctext;

-- 1: the gathering's opened_at or closed_at only stands in for a time of day that nobody wrote down.
alter table late_entry add column no_start bigint not null default 0;
alter table late_entry add column no_end bigint not null default 0;

-- 1: the member was expected, but nobody wrote down whether they came. Until then expected is 0, so that they are absent nowhere.
alter table roster_line add column unmarked bigint not null default 0;
