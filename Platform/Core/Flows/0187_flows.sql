-- What somebody was told about a request: its answer, or that it has reached them.
create table flow_notice (
    id ctext not null primary key,
    member ctext not null,
    flow ctext not null,
    event ctext not null,
    title ctext not null,
    note ctext not null,
    page ctext not null,
    at bigint not null
);
create index flow_notice_member on flow_notice (member, at);
create index flow_notice_age on flow_notice (at);

-- What the level above decided outside Hub, as an officer of the root recorded it.
create table outside_decision (
    id ctext not null primary key,
    flow ctext not null,
    day ctext not null,
    reference ctext not null,
    actor ctext not null,
    at bigint not null,
    is_withdrawn bigint not null default 0
);
