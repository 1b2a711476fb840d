create table activity (
    id ctext not null primary key,
    -- The organisation that it is for, whose officers find a host.
    node ctext not null,
    kind ctext not null,
    title ctext not null,
    about ctext not null,
    place ctext not null,
    members_only bigint not null,
    -- Of its earliest and its latest option.
    starts_at bigint not null,
    ends_at bigint not null,
    proposer ctext not null,
    at bigint not null,
    state ctext not null,
    way ctext,
    -- When bids are opened; afterwards, until when jurors mark.
    due_at bigint,
    -- Why it was declined or cancelled, or why a bid other than the first won.
    reason ctext not null default '',
    -- When it was declined or cancelled by a person.
    called_off_at bigint,
    -- Counts changes of the plan; the version counts every change.
    revision bigint not null default 0,
    version bigint not null default 0
);
create index activity_node on activity (node, ends_at);
create index activity_end on activity (ends_at);
create index activity_due on activity (state, due_at);
create index activity_proposer on activity (proposer);

-- A task or a time. An activity without a choice has one.
create table activity_option (
    activity ctext not null,
    nth bigint not null,
    title ctext not null,
    starts_at bigint not null,
    ends_at bigint not null,
    places bigint not null,
    primary key (activity, nth)
);

-- The one roster of all hosts, with each person on it once.
create table activity_place (
    activity ctext not null,
    member ctext not null,
    choice bigint not null,
    nth bigint not null,
    placed bigint not null,
    at bigint not null,
    primary key (activity, member)
);
create index activity_place_member on activity_place (member);

create table activity_host (
    activity ctext not null,
    node ctext not null,
    state ctext not null,
    by_rota bigint not null,
    reason ctext not null default '',
    -- The organiser who declined for the unit; null where it did so itself.
    entered_by ctext,
    at bigint not null,
    primary key (activity, node)
);
create index activity_host_node on activity_host (node, state);

create table activity_criterion (
    activity ctext not null,
    nth bigint not null,
    name ctext not null,
    weight bigint not null,
    primary key (activity, nth)
);

create table activity_bid (
    activity ctext not null,
    node ctext not null,
    text ctext not null,
    at bigint not null,
    -- Once the marks are counted. A lot is drawn only among bids that nothing else tells apart.
    standing bigint,
    lot bigint,
    primary key (activity, node)
);

create table activity_juror (
    activity ctext not null,
    member ctext not null,
    left_out bigint not null default 0,
    primary key (activity, member)
);
create index activity_juror_member on activity_juror (member);

create table activity_mark (
    activity ctext not null,
    node ctext not null,
    member ctext not null,
    -- One for each criterion, with blanks between.
    marks ctext not null,
    at bigint not null,
    primary key (activity, node, member)
);

-- Also about projects and stints.
create table activity_notice (
    member ctext not null,
    subject ctext not null,
    news ctext not null,
    title ctext not null,
    why ctext not null,
    at bigint not null,
    primary key (member, subject, news)
);

-- The live part of an activity: its roster is who has a place.
alter table gathering add column activity ctext;
create index gathering_activity on gathering (activity) where activity is not null;

create table project (
    id ctext not null primary key,
    node ctext not null,
    title ctext not null,
    about ctext not null,
    sites ctext not null,
    partners ctext not null,
    places bigint not null,
    at bigint not null,
    state ctext not null,
    unit ctext,
    -- Of a long-running project, the date that the unit reports on next.
    step ctext,
    due_at bigint,
    version bigint not null default 0
);
create index project_node on project (node, state);
create index project_unit on project (unit, state);
create index project_due on project (due_at) where due_at is not null;

create table project_step (
    project ctext not null,
    day ctext not null,
    title ctext not null,
    reported bigint not null default 0,
    primary key (project, day)
);

create table project_place (
    project ctext not null,
    member ctext not null,
    at bigint not null,
    primary key (project, member)
);

create table project_entry (
    project ctext not null,
    seq bigint not null,
    kind ctext not null,
    unit ctext,
    text ctext not null,
    at bigint not null,
    primary key (project, seq)
);

create table project_picture (
    media ctext not null primary key,
    project ctext not null,
    seq bigint not null
);
create index project_picture_entry on project_picture (project, seq);

-- Holds for the node and for what is below it without a quota of its own.
create table volunteer_quota (
    node ctext not null,
    version bigint not null,
    year bigint not null,
    stints bigint not null,
    source ctext not null,
    primary key (node, version)
);

create table volunteer_policy (
    version bigint not null primary key,
    year bigint not null,
    minutes bigint not null,
    source ctext not null
);

-- It names no branch, so it moves with the person, and no location.
create table stint (
    id ctext not null primary key,
    member ctext not null,
    host ctext not null,
    day ctext not null,
    minutes bigint not null,
    front_line bigint not null,
    work ctext not null,
    at bigint not null,
    state ctext not null,
    answer ctext not null default '',
    decided_by ctext,
    decided_at bigint
);
create index stint_member on stint (member, day);
create index stint_host on stint (host, state);

-- The offers for new enterprises are read with a member's notices.
create index enterprise_member_member on enterprise_member (member) where member is not null;
