-- Positions are WGS-84, in millionths of a degree. Hours are minutes of the day.
create table venue (
    id ctext not null primary key,
    node ctext not null,
    kind ctext not null,
    name ctext not null,
    address ctext not null,
    phone ctext not null,
    seats bigint not null,
    opens bigint not null,
    closes bigint not null,
    days_off bigint not null,
    approves bigint not null,
    latitude bigint not null,
    longitude bigint not null,
    removed_at bigint,
    version bigint not null default 0
);
create index venue_node on venue (node, name);

-- [starts_at, ends_at); without an end, until further notice.
create table venue_closure (
    id ctext not null primary key,
    venue ctext not null,
    starts_at bigint not null,
    ends_at bigint,
    reason ctext not null
);
create index venue_closure_venue on venue_closure (venue, starts_at);

create table venue_booking (
    id ctext not null primary key,
    venue ctext not null,
    unit ctext not null,
    member ctext not null,
    purpose ctext not null,
    state ctext not null,
    at bigint not null,
    -- The end of its last time.
    ends_at bigint not null,
    -- Only while it awaits approval.
    held_until bigint,
    decided_by ctext,
    reason ctext not null default '',
    version bigint not null default 0
);
create index venue_booking_venue on venue_booking (venue, ends_at);
create index venue_booking_unit on venue_booking (unit, ends_at);
create index venue_booking_member on venue_booking (member, ends_at);
create index venue_booking_held on venue_booking (held_until) where held_until is not null;

-- [starts_at, ends_at). A series has several.
create table venue_time (
    booking ctext not null,
    venue ctext not null,
    starts_at bigint not null,
    ends_at bigint not null,
    holds bigint not null default 1,
    primary key (booking, starts_at)
);
create index venue_time_held on venue_time (venue, ends_at) where holds = 1;

-- Where an organisation is registered. No table has a place for a person.
create table registered_place (
    node ctext not null primary key,
    address ctext not null,
    latitude bigint not null,
    longitude bigint not null
);

create table circle_policy (
    version bigint not null primary key,
    day ctext not null,
    metres bigint not null,
    source ctext not null
);

-- When the agencies in a node's directory take turns.
create table rota (
    node ctext not null primary key,
    -- A bit for each day, Sunday's the lowest.
    weekdays bigint not null,
    starts bigint not null,
    ends bigint not null,
    slot_minutes bigint not null,
    place ctext not null,
    planned_on ctext not null,
    version bigint not null
);

-- An agency joins with the first day that is planned after it came into the directory.
create table rota_agency (
    agency ctext not null primary key,
    since bigint not null
);

create table duty_day (
    id ctext not null primary key,
    agency ctext not null,
    starts_at bigint not null,
    ends_at bigint not null,
    slot_minutes bigint not null,
    place ctext not null,
    by_rota bigint not null,
    -- The day for which this one's agency has agreed to swap it, and who said so.
    swap_with ctext,
    swap_by ctext not null default '',
    cancelled_at bigint,
    reason ctext not null default '',
    version bigint not null default 0
);
create index duty_day_agency on duty_day (agency, starts_at);
create index duty_day_start on duty_day (starts_at);

create table appointment (
    id ctext not null primary key,
    duty ctext not null,
    -- As the day's was when it was booked: a swap changes that.
    agency ctext not null,
    member ctext not null,
    service ctext,
    -- The papers that the person has ticked, one a line.
    ticked ctext not null default '',
    starts_at bigint not null,
    ends_at bigint not null,
    state ctext not null,
    at bigint not null,
    -- Who entered the no-show, and the case in which it is disputed.
    missed_by ctext,
    dispute ctext
);
create unique index appointment_slot on appointment (duty, starts_at) where state not in ('Cancelled', 'CalledOff');
create index appointment_member on appointment (member, ends_at);
create index appointment_dispute on appointment (dispute) where dispute is not null;

create table appointment_wait (
    duty ctext not null,
    member ctext not null,
    at bigint not null,
    primary key (duty, member)
);
create index appointment_wait_member on appointment_wait (member);
