-- How long a member read and listened on a day, item by item in the order in which they were opened. Without the item once the member has cleared it.
create table reading (
    member ctext not null,
    day ctext not null,
    nth bigint not null,
    item ctext,
    read_ms bigint not null,
    heard_ms bigint not null,
    primary key (member, day, nth)
);
create index reading_day on reading (day);

insert into point_rule (id, version, points, daily_cap, per_source, from_date, to_date, zh, en) values
    ('read', 1, 1, 6, null, '2020-01-01', null, '读一篇（满1分钟）', 'Item read for a minute'),
    ('reading', 1, 1, 8, null, '2020-01-01', null, '阅读满4分钟', 'Four minutes of reading'),
    ('listening', 1, 1, 10, null, '2020-01-01', null, '收听或观看满5分钟', 'Five minutes of listening or watching');
