-- Everything that concerns a person: a line a person and event, written with the fact that caused it.
create table inbox (
    member ctext not null,
    event ctext not null,
    urgency ctext not null,
    -- What it is about: opening that is reading it.
    place ctext not null,
    at bigint not null,
    read_at bigint,
    -- When a message first left the hub, and when the line has its next turn; null: nothing more goes out.
    rang_at bigint,
    next_at bigint,
    primary key (member, event)
);
create index inbox_place on inbox (member, place);
create index inbox_next on inbox (next_at) where next_at is not null;
create index inbox_at on inbox (at);

-- Every attempt to reach somebody outside the hub, without its text.
create table reach (
    member ctext not null,
    event ctext not null,
    place ctext not null,
    channel ctext not null,
    at bigint not null,
    outcome ctext not null
);
create index reach_member on reach (member, at);
create index reach_at on reach (at);

-- Where a channel finds a member. Each address belongs to one.
create table contact (
    channel ctext not null,
    address ctext not null,
    member ctext not null,
    primary key (channel, member)
);
create unique index contact_address on contact (channel, address);

-- When somebody's phone stays silent, in minutes of the day; no row: the usual hours.
create table quiet_hours (
    member ctext not null primary key,
    starts bigint not null,
    ends bigint not null
);
