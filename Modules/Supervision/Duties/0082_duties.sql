-- The duties that the signer confirmed, with spaces between. Null: those that the kind and the agenda propose.
alter table gathering add column duties ctext;

-- What a gathering that is over means for one organisation: for its host, and for each branch whose people it was for.
-- A group's gathering stands with its branch. Derived from the gathering's own records, and written again when they change.
create table held (
    gathering ctext not null,
    node ctext not null,
    host ctext not null,
    kind ctext not null,
    opened_at bigint not null,
    closed_at bigint not null,
    signed bigint not null,
    -- 有效组织生活 of this organisation.
    valid bigint not null,
    -- The duties that it does once it is signed, with spaces between.
    duties ctext not null,
    -- Of this organisation's own people.
    expected bigint not null,
    present bigint not null,
    -- Adds to the figure of attendance, in which nobody stands twice for one gathering.
    tallied bigint not null,
    primary key (gathering, node)
);
create index held_node on held (node, opened_at);

-- One duty of one period that has begun. Derived like held, except for the reason.
create table duty (
    node ctext not null,
    ends_at bigint not null,
    duty ctext not null,
    period ctext not null,
    state ctext not null,
    -- Such as 2 of 3 groups. Both are 0 where nothing is counted.
    have bigint not null,
    needs bigint not null,
    -- The gathering, evaluation, election or bulletin that does it, and when that took place.
    proof ctext,
    at bigint,
    -- Why it was missed.
    reason ctext,
    reason_by ctext,
    primary key (node, ends_at, duty, period)
);
create index duty_waiting on duty (node, ends_at) where state in ('Missed', 'ToSign');

-- When an organisation's duties are next worked out, and from which year on.
create table duty_book (
    node ctext not null primary key,
    year bigint not null,
    due_at bigint not null,
    version bigint not null
);
create index duty_book_due on duty_book (due_at);

-- A fact of a gathering or node has changed. Writers only add rows, so they never wait for each other.
create table duty_touch (
    id ctext not null primary key,
    subject ctext not null,
    -- Null: the running one.
    year bigint,
    -- 0: a gathering; 1: somebody waits to see it; 2: it came with thousands of others.
    turn bigint not null
);
create index duty_touch_turn on duty_touch (turn);
create index duty_touch_subject on duty_touch (subject);
insert into duty_touch (id, subject, turn) select id, id, 2 from gathering where state in ('Closed', 'Signed');

-- One row: the last organisation_change that was followed. -1: the whole tree is still to be entered.
create table duty_run (
    id bigint not null primary key,
    seq bigint not null
);
insert into duty_run (id, seq) values (1, -1);

-- Who was told that a branch missed duties in a month, so that the notice can be withdrawn.
create table duty_notice (
    node ctext not null,
    month ctext not null,
    member ctext not null,
    primary key (node, month, member)
);
create index duty_notice_member on duty_notice (member, month);

create table duty_policy (
    version bigint not null primary key,
    body ctext not null
);

-- 谈心谈话. Nothing is kept of what was said.
create table talk (
    id ctext not null primary key,
    node ctext not null,
    officer ctext not null,
    member ctext not null,
    day ctext not null,
    at bigint not null,
    denied_at bigint
);
create unique index talk_once on talk (member, day, officer);
create index talk_node on talk (node, day);
create index talk_officer on talk (officer, day);

-- 考察记录 in an activist's file.
create table activist_review (
    id ctext not null primary key,
    member ctext not null,
    day ctext not null,
    text ctext not null,
    officer ctext not null
);
create index activist_review_member on activist_review (member, day);

-- Members who have missed a gathering of their branch without excuse since they were last seen. Derived.
create table unseen (
    member ctext not null primary key,
    node ctext not null,
    since bigint not null,
    missed bigint not null,
    line_at bigint not null,
    -- Null where it cannot become a case as things stand.
    case_at bigint
);
create index unseen_node on unseen (node, line_at);

-- What an officer answered about a member who was not seen, or the member's own wish to be contacted.
create table unseen_answer (
    id ctext not null primary key,
    member ctext not null,
    answer ctext not null,
    at bigint not null,
    until bigint not null,
    actor ctext not null
);
create index unseen_answer_member on unseen_answer (member, at);

-- Whether a branch declines to count its members' presence in virtual branches and clubs.
create table seen_policy (
    node ctext not null,
    version bigint not null,
    declines bigint not null,
    source ctext not null,
    since bigint not null,
    primary key (node, version)
);
