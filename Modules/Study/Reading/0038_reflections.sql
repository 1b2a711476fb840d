-- The thread below a study item: who decides in it, and how far it has got. What is said stands in message, as in a gathering.
create table study_thread (
    id ctext not null primary key,
    head bigint not null,
    fence bigint not null,
    at bigint not null
);

create table reflection (
    item ctext not null,
    seq bigint not null,
    member ctext not null,
    -- The how-manieth of the member's: of two that are written at once below different items one is decided first.
    nth bigint not null,
    -- What it answers, and what stands at the top of the branch: itself where it answers nothing.
    parent bigint,
    root bigint not null,
    -- Whether it earns a point, or why not.
    worth ctext not null,
    at bigint not null,
    -- Why nobody is shown it: hidden or taken back; and the last entry that did it.
    gone ctext,
    hidden bigint,
    primary key (item, seq)
);
create unique index reflection_member on reflection (member, nth);
create index reflection_root on reflection (item, root, seq);
create index reflection_parent on reflection (item, parent) where parent is not null;

insert into point_rule (id, version, points, daily_cap, per_source, from_date, to_date, zh, en) values
    ('reflection', 1, 1, 3, null, '2020-01-01', null, '写心得', 'Reflection');
