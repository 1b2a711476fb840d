-- All of this follows from the meetings' records. The job `count-meetings` alone writes it, from what `turnout_due` lists.

-- A meeting that was held has a row for each organisation whose people were expected, and for all that stood above those that day.
create table meeting_turnout (
    gathering ctext not null,
    node ctext not null,
    month ctext not null,
    type ctext not null,
    signed bigint not null,
    -- A level above held it.
    from_above bigint not null,
    -- Its record gives numbers for people whom it does not name.
    unnamed bigint not null,
    expected bigint not null,
    present bigint not null,
    excused bigint not null,
    -- The part that no other row of the meeting has as its own. The people of a 党小组 are its branch's own.
    own_expected bigint not null,
    own_present bigint not null,
    primary key (gathering, node)
);
create index meeting_turnout_month on meeting_turnout (node, month);

-- The sums of those rows.
create table month_turnout (
    node ctext not null,
    month ctext not null,
    type ctext not null,
    signed bigint not null,
    meetings bigint not null,
    from_above bigint not null,
    unnamed bigint not null,
    expected bigint not null,
    present bigint not null,
    primary key (node, month, type, signed)
);

-- How many different people were expected at a meeting of the month, and how many of them came to at least one.
create table month_reach (
    node ctext not null,
    month ctext not null,
    expected bigint not null,
    present bigint not null,
    primary key (node, month)
);

-- Who is behind those numbers, so that nobody counts twice. `units` lists, from the bottom up, the organisations for which
-- the person counted, and `home` is the roster on which they stood.
create table month_person (
    member ctext not null,
    month ctext not null,
    home ctext not null,
    units ctext not null,
    expected bigint not null,
    present bigint not null,
    primary key (member, month, home, units)
);

-- What each meeting added to `month_person`, as JSON, so that a correction can take it out again.
create table meeting_people (
    gathering ctext not null primary key,
    body ctext not null
);

-- Raised by every commit to these tables, so that two counts never build on the same old figures.
create table turnout_version (
    id bigint not null primary key,
    version bigint not null
);
insert into turnout_version (id, version) values (1, 0);

create index opinion_reply_settled on opinion_reply (outcome_at) where outcome_at is not null;

insert into turnout_due (gathering) select id from gathering where state in ('Closed', 'Signed') and trial = 0 order by opened_at;
