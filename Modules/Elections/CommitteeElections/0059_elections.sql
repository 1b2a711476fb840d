-- The election that gave the post. A post without one is an appointment (任命).
alter table office add column election ctext;
alter table office add column reason ctext;

create table election (
    id ctext not null primary key,
    node ctext not null references node (id),
    stage ctext not null,
    since bigint not null,
    version bigint not null,
    body ctext not null
);
create index election_node on election (node, since);
create unique index election_running on election (node) where stage not in ('Confirmed', 'Cancelled');

create table election_suggestion (
    election ctext not null,
    member ctext not null,
    nominee ctext not null,
    primary key (election, member, nominee)
);

create table election_notice (
    member ctext not null,
    subject ctext not null,
    node ctext not null,
    news ctext not null,
    at bigint not null,
    primary key (member, subject)
);
create index election_notice_subject on election_notice (subject);

-- While a box is open, its counts are sealed in ballot_count.
create table secret_box (
    id ctext not null primary key,
    questions bigint not null,
    options bigint not null,
    voters bigint not null,
    ballots bigint not null,
    closed_at bigint,
    result ctext,
    forgotten bigint not null default 0
);
create index secret_box_due on secret_box (closed_at) where forgotten = 0;

-- All rows are written when the box opens. A ballot sets only its request's random id: no time and no choice.
create table secret_box_voter (
    box ctext not null,
    member ctext not null,
    request ctext not null default '',
    primary key (box, member)
);
