create table post_election (
    id ctext not null primary key,
    node ctext not null references node (id),
    role ctext not null,
    years bigint not null,
    voting_days bigint not null,
    staff_may_stand bigint not null,
    needs_majority bigint not null,
    stage ctext not null,
    round bigint not null default 0,
    -- Null once the election is over.
    ends_at bigint,
    winner ctext,
    reason ctext,
    at bigint not null,
    version bigint not null default 0
);
create index post_election_node on post_election (node, at);
create index post_election_due on post_election (ends_at) where ends_at is not null;
create unique index post_election_running on post_election (node, role) where ends_at is not null;

create table post_candidate (
    election ctext not null,
    member ctext not null,
    statement ctext not null,
    round bigint not null default 0,
    place bigint not null default 0,
    primary key (election, member)
);
