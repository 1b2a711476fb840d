-- The day on which an evaluation on paper was held, where it is known. Its people are those of that day.
alter table evaluation add column held_on ctext;

-- 1: the paper forms were closed without a count, so their number is unknown.
alter table evaluation add column uncounted bigint not null default 0;
