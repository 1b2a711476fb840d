-- What a suggestion has beside its case. The table `suggestion` is no longer written; its rows are copied below.
create table case_suggestion (
    file ctext not null primary key,
    member ctext not null,
    at bigint not null,
    text ctext not null,
    -- The chat message that it was made from. Without one, it is shown to everybody at and below its node.
    chat ctext,
    seq bigint,
    node ctext not null,
    merged_into ctext
);
create unique index case_suggestion_message on case_suggestion (chat, seq) where chat is not null;
create index case_suggestion_member on case_suggestion (member, at);
create index case_suggestion_node on case_suggestion (node, at);
create index case_suggestion_merged on case_suggestion (merged_into) where merged_into is not null;

insert into case_suggestion (file, member, at, text, chat, seq, node) select 'cs-' || substr(id, 3), member, at, text, chat, seq, node from suggestion;
insert into case_file (
    id, kind, subject, filer, naming, node, officer, taken_at, state, ending, filed_at, limit_count, limit_unit, due_at, paused_days, answered_at, closed_at,
    reopened, raised, version, deadline, wakes_at)
select 'cs-' || substr(id, 3), 'Suggestion', substr(text, 1, 40), member, text, node, owner, at,
    case state when 'Open' then 'Filed' when 'Planned' then 'Accepted' else 'Closed' end, case when state in ('Done', 'Declined') then 'Silent' end, at, 15, 'WorkingDays', due_at, 0,
    case when state in ('Done', 'Declined') then answered_at end, case when state in ('Done', 'Declined') then answered_at end,
    0, 0, 1, case when state in ('Open', 'Planned') then due_at end, case when state in ('Open', 'Planned') then due_at end
from suggestion;
insert into case_party (file, side, role, name, member, is_unnamed)
select 'cs-' || substr(s.id, 3), 'filer', 'Owner', m.name, m.id, 0 from suggestion s join member m on m.id = s.member;
insert into case_party (file, side, role, name, member, is_unnamed)
select 'cs-' || substr(s.id, 3), m.id, 'Follower', m.name, m.id, 0
from suggestion_follower f join suggestion s on s.id = f.suggestion join member m on m.id = f.member where m.id not in (s.member, s.owner);
insert into case_entry (file, seq, at, step, word, side, author, author_name, readers, text)
select 'cs-' || substr(s.id, 3), 1, s.at, 'File', '', 'filer', m.id, m.name, 'all', s.text from suggestion s join member m on m.id = s.member;
insert into case_answer (file, version, at, outcome, findings, decision, rule, remedy, officer, officer_name, node_name)
select 'cs-' || substr(s.id, 3), 1, s.answered_at, lower(s.state), '', s.answer, '', '', m.id, m.name, n.name
from suggestion s join member m on m.id = s.owner join node n on n.id = s.node where s.answered_at is not null;

-- A mediation between a worker and an employer: the day from which the year for arbitration counts.
create table mediation_labour (
    file ctext not null primary key,
    arose_on ctext not null
);

-- The dates of each version of an agreement. Only those of the agreed one get a reminder, which is due while `reminds_at` is set.
create table mediation_date (
    file ctext not null,
    version bigint not null,
    nth bigint not null,
    day ctext not null,
    what ctext not null,
    reminds_at bigint,
    primary key (file, version, nth)
);
create index mediation_date_reminds on mediation_date (reminds_at) where reminds_at is not null;

-- A topic of the forum. Its texts are a thread like the one below a study item, and the first of them opens it.
create table forum_topic (
    id ctext not null primary key,
    node ctext not null,
    member ctext not null,
    title ctext not null,
    at bigint not null,
    active_at bigint not null
);
create index forum_topic_node on forum_topic (node, active_at, id);
create index forum_topic_member on forum_topic (member, at);

-- A secretary's card for 书记找书记. It shows while its holder is the secretary of the node. Offers and needs stand one a line.
create table peer_card (
    member ctext not null primary key,
    node ctext not null,
    level ctext not null,
    industry ctext not null,
    offers ctext not null,
    needs ctext not null,
    at bigint not null
);

-- The joint cases that have an outcome, for the hub's two totals. A no has no row.
create table peer_outcome (
    file ctext not null primary key,
    helpful bigint not null
);
