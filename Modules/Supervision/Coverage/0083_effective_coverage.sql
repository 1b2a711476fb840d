alter table enterprise add column kind ctext not null default 'Company';
-- 规模以上
alter table enterprise add column large bigint not null default 0;

-- A 工会, 共青团 or 妇联 that an enterprise has.
create table mass_organisation (
    enterprise ctext not null references enterprise (id),
    kind ctext not null,
    founded_on ctext not null,
    entered_by ctext not null,
    at bigint not null,
    primary key (enterprise, kind)
);

-- No row: the defaults. A version applies from the day on which it starts.
create table coverage_policy (
    root ctext not null,
    version bigint not null,
    starts ctext not null,
    ties_most bigint not null,
    visit_every ctext not null,
    large_ties bigint not null,
    social_ties bigint not null,
    mass_months bigint not null,
    source ctext not null,
    set_by ctext not null,
    at bigint not null,
    primary key (root, version)
);

-- An instructor or committee member looks after an enterprise, by virtue of a post on the node. A tie that runs
-- although that post has ended is one to hand on.
create table enterprise_tie (
    id ctext not null primary key,
    enterprise ctext not null references enterprise (id),
    member ctext not null,
    kind ctext not null,
    node ctext not null,
    since bigint not null,
    until bigint,
    tied_by ctext not null
);
create unique index enterprise_tie_running on enterprise_tie (member, enterprise) where until is null;
create index enterprise_tie_enterprise on enterprise_tie (enterprise, until);
create index enterprise_tie_node on enterprise_tie (node, until);
create index enterprise_tie_member on enterprise_tie (member, since);

-- Who visited which enterprise on which day. There is no column for a place or a picture.
create table enterprise_visit (
    enterprise ctext not null references enterprise (id),
    day ctext not null,
    member ctext not null,
    primary key (enterprise, day, member)
);
create index enterprise_visit_member on enterprise_visit (member, day);

-- 专职党务工作者, and where they work.
create table party_worker (
    member ctext not null,
    node ctext not null,
    since bigint not null,
    until bigint,
    entered_by ctext not null,
    primary key (member, since)
);
create unique index party_worker_running on party_worker (member) where until is null;
create index party_worker_node on party_worker (node, until);
create index node_area on node (kind, path) where kind in ('Cluster', 'Grid');

-- Since when the relation is in a pocket, temporary or unknown. Null: since the member came onto a roster.
alter table member add column away_since bigint;
update member set away_since = coalesce(
    (select min(t.issued_at) from transfer t where t.member = member.id and t.issued_at is not null and t.received_at is null),
    (select max(c.at) from organisation_change c
        where c.subject = member.id and c.kind = 'Standing' and c.from_relation in ('Registered', 'ActivityCard')))
where relation in ('TemporaryLetter', 'Pocket', 'Unknown');
create index member_away on member ((coalesce(away_since, created_at)), id) where relation in ('TemporaryLetter', 'Pocket', 'Unknown');

-- Who is registered by then was found again.
alter table outreach add column counts_until bigint;
update outreach set counts_until = at + 31536000000;
-- Of an invitation: the branch that it names, and what the member answered.
alter table outreach add column target ctext;
alter table outreach add column answer ctext;
alter table outreach add column answered_at bigint;
create index outreach_at on outreach (at);
create index outreach_node on outreach (node, at);

-- The grid whose card led to the declaration.
alter table declaration add column grid ctext;
create index declaration_grid on declaration (grid, state) where grid is not null;

-- Two members with one name and phone of whom an officer has said that they are two people. A row for each of them.
create table namesake (
    member ctext not null,
    other ctext not null,
    decided_by ctext not null,
    at bigint not null,
    primary key (member, other)
);
