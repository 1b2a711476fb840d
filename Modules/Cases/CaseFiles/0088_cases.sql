-- Something that has to be answered in time. Every step raises the version, so of two at once one is decided again.
create table case_file (
    id ctext not null primary key,
    kind ctext not null,
    subject ctext not null,
    -- Empty where it was filed for somebody else.
    filer ctext not null,
    -- What was written at filing, and in some kinds by the filer since, folded as for searching. Nobody whose name stands in it handles the case.
    naming ctext not null,
    -- The body that handles it, and the one that may also act since it was late.
    node ctext not null,
    above ctext,
    officer ctext,
    taken_at bigint,
    state ctext not null,
    ending ctext,
    filed_at bigint not null,
    limit_count bigint not null,
    limit_unit ctext not null,
    accept_by bigint,
    due_at bigint not null,
    late_at bigint,
    asked_at bigint,
    paused_days bigint not null,
    answered_at bigint,
    closes_at bigint,
    closed_at bigint,
    reopened bigint not null,
    raised bigint not null,
    version bigint not null,
    -- Both follow from the columns above, and are kept for the indexes: what the desk has to meet next, and when the clock acts.
    deadline bigint,
    wakes_at bigint
);
create index case_file_desk on case_file (node, deadline, id) where deadline is not null;
create index case_file_above on case_file (above, deadline, id) where deadline is not null and above is not null;
create index case_file_done on case_file (node, filed_at, id) where deadline is null;
create index case_file_done_above on case_file (above, filed_at, id) where deadline is null and above is not null;
create index case_file_late on case_file (node, deadline, late_at) where deadline is not null and late_at is not null;
create index case_file_wakes on case_file (wakes_at) where wakes_at is not null;
create index case_file_filer on case_file (filer, kind) where closed_at is null;

-- Somebody who takes part, by account, by code or by a link of the kind's own. With a deadline, a part of the case waits for them.
create table case_party (
    file ctext not null,
    side ctext not null,
    role ctext not null,
    name ctext not null,
    member ctext,
    secret ctext,
    is_unnamed bigint not null,
    due_at bigint,
    settled_at bigint,
    outcome ctext,
    primary key (file, side)
);
create index case_party_member on case_party (member, file) where member is not null;
create unique index case_party_secret on case_party (secret) where secret is not null;

-- The thread. Rows are only added, here and among the answers.
create table case_entry (
    file ctext not null,
    seq bigint not null,
    at bigint not null,
    step ctext not null,
    word ctext not null,
    -- The party that wrote it; null for the desk and for the hub.
    side ctext,
    author ctext,
    author_name ctext not null,
    readers ctext not null,
    text ctext not null,
    primary key (file, seq)
);

create table case_answer (
    file ctext not null,
    version bigint not null,
    at bigint not null,
    outcome ctext not null,
    findings ctext not null,
    decision ctext not null,
    rule ctext not null,
    remedy ctext not null,
    officer ctext not null,
    officer_name ctext not null,
    node_name ctext not null,
    primary key (file, version)
);

-- Limits that are policy. A case keeps the one that held on the day it was filed.
create table case_limit (
    name ctext not null,
    version bigint not null,
    days bigint not null,
    starts ctext not null,
    source ctext not null,
    set_by ctext not null,
    set_at bigint not null,
    primary key (name, version)
);

-- What an appeal is against. The decision is copied, because undoing it changes the original.
create table case_appeal (
    file ctext not null primary key,
    member ctext not null,
    -- Null for a decision that was typed in, and once the appeal is withdrawn.
    decision_key ctext,
    kind ctext not null,
    decision_id ctext not null,
    node ctext not null,
    at bigint not null,
    what ctext not null,
    reason ctext not null,
    decider ctext,
    body_name ctext not null,
    -- Who is asked to explain once the appeal is accepted.
    explainer ctext,
    state ctext not null
);
create unique index case_appeal_decision on case_appeal (member, decision_key);

-- The end that a post had before its holder was dismissed, in case that is annulled.
alter table office add column term_until bigint;

-- What stood on record about a member's attendance before an accepted 有误 took its place. Rows are never changed.
create table attendance_struck (
    correction ctext not null,
    gathering ctext not null,
    member ctext not null,
    entry ctext not null,
    at bigint not null
);
create index attendance_struck_gathering on attendance_struck (gathering, member);
create index attendance_struck_member on attendance_struck (member);

-- A vote against a person that was annulled on appeal. It stays in the minutes, and nothing follows from it any more.
create table annulled_vote (
    subject ctext not null,
    gathering ctext not null,
    vote ctext not null,
    primary key (subject, gathering, vote)
);

-- Of a dispute that was taken up: the organisation whose officer had decided it. Only a level above that decides again.
alter table correction add column decided_in ctext;
