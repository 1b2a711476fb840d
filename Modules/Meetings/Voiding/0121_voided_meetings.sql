-- 作废. Such a meeting is stored as not held and without an opening time, but keeps its roster, log and minutes.
alter table gathering add column voided bigint not null default 0;

-- The last voiding of a meeting. state and opened_at are what taking it back restores.
create table meeting_void (
    gathering ctext not null primary key,
    state ctext not null,
    opened_at bigint not null,
    reason ctext not null,
    voided_by ctext not null,
    -- 1: by the level above, so the organisation itself cannot take it back.
    from_above bigint not null,
    voided_at bigint not null,
    restored_at bigint
);
create index meeting_void_changed on meeting_void ((coalesce(restored_at, voided_at)));
