create table lesson (
    id ctext not null primary key,
    member ctext not null,
    -- The speaker's branch at the time.
    node ctext not null,
    title ctext not null,
    media ctext not null,
    at bigint not null,
    -- Set when the lesson is a reading of a study item.
    item ctext,
    text_author ctext,
    call ctext,
    -- The first release, which is the one that earns points.
    released_at bigint,
    withdrawn_at bigint,
    withdrawn_by ctext,
    withdrawn_why ctext
);
create index lesson_member on lesson (member, at);
create index lesson_node on lesson (node, at);
create index lesson_media on lesson (media);
create index lesson_item on lesson (item) where item is not null;
create index lesson_answers on lesson (call, member) where call is not null;

-- Each organisation decides whether its own members see a lesson from elsewhere.
create table lesson_review (
    lesson ctext not null,
    node ctext not null,
    state ctext not null,
    at bigint not null,
    primary key (lesson, node)
);
create index lesson_review_node on lesson_review (node, state);

-- A share that is taken back is deleted.
create table lesson_share (
    lesson ctext not null,
    member ctext not null,
    node ctext not null,
    at bigint not null,
    primary key (lesson, member, node)
);
create index lesson_share_node on lesson_share (node, at);

create table lesson_listener (
    lesson ctext not null,
    member ctext not null,
    version bigint not null,
    -- Whether they have played half of it.
    played bigint not null,
    -- How often they became a sharer, when they first did, and since when they are one now.
    times bigint not null,
    first_at bigint,
    sharer_at bigint,
    primary key (lesson, member)
);
create index lesson_listener_first on lesson_listener (first_at) where sharer_at is not null;
create index lesson_listener_member on lesson_listener (member);

-- Study items marked 可配音.
create table lesson_script (
    item ctext not null primary key,
    at bigint not null
);

-- 征集.
create table lesson_call (
    id ctext not null primary key,
    node ctext not null,
    topic ctext not null,
    last_day ctext not null
);
create index lesson_call_node on lesson_call (node, last_day);

-- 精品党课, and the months for which they have been chosen.
create table lesson_best (
    node ctext not null,
    month ctext not null,
    lesson ctext not null,
    at bigint not null,
    primary key (node, month)
);
create index lesson_best_lesson on lesson_best (lesson);
create table lesson_month (
    month ctext not null primary key
);

-- Points that are earned but not yet in the ledger.
create table lesson_award (
    member ctext not null,
    rule ctext not null,
    source ctext not null,
    reverses bigint not null,
    at bigint not null,
    primary key (member, rule, source, reverses)
);

-- The source of a released lesson starts with its week, so one award per source makes five points a week.
insert into point_rule (id, version, points, daily_cap, per_source, from_date, to_date, zh, en) values
    ('lesson', 1, 5, null, 1, '2020-01-01', null, '微党课获发布', 'Your lesson was released'),
    ('lesson.shared', 1, 1, 10, null, '2020-01-01', null, '微党课被分享', 'Somebody shared your lesson');
