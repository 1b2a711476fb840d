-- body is what the meeting may know; rolls is what only the room needs, such as the frozen electorate.
create table vote (
    gathering ctext not null,
    id ctext not null,
    seq bigint not null,
    topic ctext not null,
    subject ctext not null,
    state ctext not null,
    opened_at bigint not null,
    -- When the marks against double votes are due to be deleted.
    forget_at bigint,
    body ctext not null,
    rolls ctext not null,
    primary key (gathering, id)
);
create index vote_subject on vote (subject, opened_at);
create index vote_forget on vote (forget_at) where forget_at is not null;
create index vote_open on vote (topic, subject) where state = 'Open';

-- Admissions and conversions announced for a planned meeting, so that absent voters can send written opinions.
create table announced_vote (
    gathering ctext not null,
    subject ctext not null,
    topic ctext not null,
    title ctext not null,
    primary key (gathering, subject)
);

create table late_entry (
    gathering ctext not null primary key
);

create table meeting_policy (
    version bigint not null primary key,
    body ctext not null,
    reason ctext not null,
    source ctext not null,
    since ctext not null
);

-- The last version applies. One without an end date withdraws the permission.
create table phone_permission (
    node ctext not null,
    version bigint not null,
    reason ctext not null,
    until ctext,
    decided_by ctext not null,
    at bigint not null,
    primary key (node, version)
);

create table exclusion (
    id ctext not null primary key,
    node ctext not null,
    member ctext not null,
    ground ctext not null,
    state ctext not null,
    asked_by ctext not null,
    asked_at bigint not null,
    decided_at bigint,
    reason ctext not null
);
create unique index exclusion_running on exclusion (node, member) where state in ('Asked', 'Consented');
create index exclusion_node on exclusion (node, asked_at);

-- 预审 and the two introducers. The row is deleted when the person leaves the stage.
create table admission_review (
    member ctext not null primary key,
    first_introducer ctext,
    second_introducer ctext,
    reviewed_on ctext,
    evidence ctext not null
);

-- A branch's 决议 on a person, and the approving committee's answer.
create table admission (
    id ctext not null primary key,
    member ctext not null,
    step ctext not null,
    months bigint not null,
    stage ctext not null,
    file_version bigint not null,
    node ctext not null,
    gathering ctext not null,
    day ctext not null,
    due ctext not null,
    resolution ctext not null,
    state ctext not null,
    at bigint not null,
    decided_in ctext,
    decided_at bigint
);
create index admission_member on admission (member, at);
create unique index admission_waiting on admission (member) where state = 'Waiting';
