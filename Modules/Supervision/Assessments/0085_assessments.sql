-- The criteria in force from a half-year on. `sector` is empty for the territorial line, else the office on the sector line.
create table assessment_scheme (
    sector ctext not null,
    version bigint not null,
    since ctext not null,
    body ctext not null,
    source ctext not null,
    set_by ctext not null,
    at bigint not null,
    primary key (sector, version)
);

-- The organisations that a version of a sector office's criteria names.
create table assessment_named (
    node ctext not null,
    sector ctext not null,
    version bigint not null,
    primary key (node, sector, version)
);
create index assessment_named_sector on assessment_named (sector, version);

create table assessment_judgement (
    node ctext not null,
    period ctext not null,
    sector ctext not null,
    criterion ctext not null,
    version bigint not null,
    score bigint not null,
    fact ctext not null,
    judged_by ctext not null,
    at bigint not null,
    primary key (node, period, sector, criterion)
);

-- A confirmed half-year, frozen with its figures. `tenths` is null where nothing could be measured.
create table assessment (
    node ctext not null,
    period ctext not null,
    tenths bigint,
    body ctext not null,
    -- 1 while a lower score proposes an audit that nobody has announced or declined.
    proposes_audit bigint not null,
    confirmed_by ctext not null,
    confirmed_at bigint not null,
    primary key (node, period)
);

-- Every change of a node's stars; the highest version holds. A loss names its finding.
create table star (
    node ctext not null,
    version bigint not null,
    stars bigint not null,
    period ctext not null,
    finding ctext,
    set_by ctext not null,
    at bigint not null,
    primary key (node, version)
);
create unique index star_loss on star (node, period) where finding is not null;

-- An audit of an organisation, which has nothing to do with the hub's audit trail. It was held once `reported_at` is set.
create table branch_audit (
    id ctext not null primary key,
    node ctext not null,
    auditor ctext not null,
    day ctext not null,
    announced_by ctext not null,
    announced_at bigint not null,
    summary ctext not null default '',
    reported_at bigint,
    cancelled_at bigint
);
create index branch_audit_node on branch_audit (node, day);
create index branch_audit_auditor on branch_audit (auditor);
create unique index branch_audit_running on branch_audit (node) where reported_at is null and cancelled_at is null;

create table finding (
    id ctext not null primary key,
    audit ctext not null,
    node ctext not null,
    major bigint not null,
    text ctext not null,
    at bigint not null,
    version bigint not null,
    state ctext not null,
    -- Since when it is in this state, and until when the next step is due.
    since bigint not null,
    due_at bigint not null,
    -- Until when the branch may dispute the auditor's last word, and when it did.
    disputable_until bigint,
    disputed_at bigint,
    -- The day by which the branch means to have done what it planned.
    planned_for ctext,
    failures bigint not null,
    closed_at bigint
);
create index finding_audit on finding (audit);
create index finding_open on finding (node) where closed_at is null;

create table finding_step (
    finding ctext not null,
    version bigint not null,
    step ctext not null,
    text ctext not null,
    cause ctext not null,
    day ctext,
    actor ctext not null,
    at bigint not null,
    primary key (finding, version)
);

-- How soon flags are decided, kept apart from the flags themselves, which go with the log of their room.
create table flag_time (
    gathering ctext not null,
    seq bigint not null,
    nth bigint not null,
    at bigint not null,
    node ctext not null,
    decided_at bigint,
    primary key (gathering, seq, nth)
);
create index flag_time_node on flag_time (node, at);

alter table demonstration add column programme ctext not null default '';

-- The issuer is a post, like the owners of its measures, so the next holder inherits the book.
create table task_book (
    id ctext not null primary key,
    node ctext not null,
    role ctext not null,
    title ctext not null,
    at bigint not null
);
create index task_book_node on task_book (node, at);

create table task_measure (
    id ctext not null primary key,
    book ctext not null,
    nth bigint not null,
    area ctext not null,
    task ctext not null,
    title ctext not null,
    node ctext not null,
    role ctext not null,
    deadline ctext not null,
    -- What proves it: the kind, which figure or kind of gathering, and from where to where.
    proof ctext not null,
    subject ctext not null,
    origin bigint not null,
    target bigint not null,
    at bigint not null,
    version bigint not null,
    state ctext not null,
    -- The last reminder that was sent, and when the next one is due.
    reminded ctext not null,
    remind_at bigint
);
create unique index task_measure_book on task_measure (book, nth);
create index task_measure_post on task_measure (node, role, state);
create index task_measure_due on task_measure (remind_at) where remind_at is not null;

create table task_support (
    measure ctext not null,
    node ctext not null,
    role ctext not null,
    primary key (measure, node, role)
);
create index task_support_post on task_support (node, role);

-- `day` is the deadline that a move replaced.
create table task_step (
    measure ctext not null,
    version bigint not null,
    step ctext not null,
    text ctext not null,
    day ctext,
    actor ctext not null,
    at bigint not null,
    primary key (measure, version)
);

create table task_reminder (
    member ctext not null,
    measure ctext not null,
    kind ctext not null,
    deadline ctext not null,
    at bigint not null,
    primary key (member, measure, kind, deadline)
);

-- A goal of a secretary or an instructor for one year.
create table goal (
    id ctext not null primary key,
    member ctext not null,
    node ctext not null,
    role ctext not null,
    year bigint not null,
    text ctext not null,
    proof ctext not null,
    subject ctext not null,
    origin bigint not null,
    target bigint not null,
    version bigint not null,
    proposed_by ctext not null,
    at bigint not null,
    agreed_by ctext,
    mark ctext,
    reason ctext,
    marked_by ctext,
    reply ctext
);
create index goal_member on goal (member, year);
create index goal_unmarked on goal (node) where mark is null;

-- The secretary's own words in a part of the debrief. Figures are never stored here.
create table debrief_part (
    member ctext not null,
    year bigint not null,
    part ctext not null,
    text ctext not null,
    at bigint not null,
    primary key (member, year, part)
);

-- 有误 on a figure of a secretary's file.
create table file_objection (
    id ctext not null primary key,
    member ctext not null,
    node ctext not null,
    year bigint not null,
    figure ctext not null,
    text ctext not null,
    at bigint not null,
    due_at bigint not null,
    answer ctext,
    answered_by ctext,
    answered_at bigint
);
create index file_objection_member on file_objection (member, year);
create unique index file_objection_open on file_objection (node, member, year, figure) where answered_at is null;
