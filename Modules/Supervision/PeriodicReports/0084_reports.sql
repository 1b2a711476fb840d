-- A matter that an officer does not want to see before a day. It is known by its id and by since when it waits.
create table desk_put_off (
    member ctext not null,
    kind ctext not null,
    matter ctext not null,
    until bigint not null,
    primary key (member, kind, matter)
);

-- What members say of their own work. key_since: the year in which they became key staff.
create table work_statement (
    member ctext not null primary key,
    family ctext,
    key_since bigint,
    key_before_joining bigint not null,
    at bigint not null
);

-- What an organisation asks of its branches for one period. The forms of a series follow each other period by period.
create table report_form (
    id ctext not null primary key,
    series ctext not null,
    node ctext not null,
    title ctext not null,
    basis ctext not null,
    purpose ctext not null,
    period ctext not null,
    -- Ids of the catalogue, with commas between.
    figures ctext not null,
    repeats bigint not null,
    shown_at bigint not null,
    due_at bigint not null,
    -- 1 once the desks were told that it is shown.
    told bigint not null,
    -- Set once the clock has done what the deadline asks for.
    passed_at bigint,
    withdrawn_at bigint
);
create unique index report_form_series on report_form (series, period);
create index report_form_node on report_form (node, due_at);
create index report_form_due on report_form (due_at) where passed_at is null;

-- gist: the question without what does not change its meaning. Questions with the same gist are one question.
create table report_question (
    series ctext not null,
    place bigint not null,
    text ctext not null,
    gist ctext not null,
    kind ctext not null,
    primary key (series, place)
);

create table report_answer (
    node ctext not null,
    period ctext not null,
    gist ctext not null,
    answer ctext not null,
    primary key (node, period, gist)
);

-- A branch's part of a form. sent_by is null where it sent itself.
create table report (
    form ctext not null,
    node ctext not null,
    sent_at bigint,
    sent_by ctext,
    primary key (form, node)
);
create index report_node on report (node, sent_at);

-- The figures as they were sent. A row of an earlier period than the form's is an adjustment.
create table report_figure (
    form ctext not null,
    node ctext not null,
    period ctext not null,
    figure ctext not null,
    numerator bigint not null,
    denominator bigint not null,
    primary key (form, node, period, figure)
);

-- 党务公开. A draft has no published_at, and its facts are frozen when it gets one. One that is withdrawn counts for nothing.
create table bulletin (
    id ctext not null primary key,
    node ctext not null,
    period ctext not null,
    title ctext not null,
    words ctext not null,
    facts ctext,
    version bigint not null,
    edited_at bigint not null,
    published_at bigint,
    withdrawn_at bigint
);
create index bulletin_node on bulletin (node, published_at);

-- Whose name stands in a bulletin's words. agreed is null until they answer.
create table bulletin_name (
    bulletin ctext not null,
    member ctext not null,
    name ctext not null,
    agreed bigint,
    at bigint not null,
    primary key (bulletin, member)
);
create index bulletin_name_member on bulletin_name (member);

-- 成果
create table result (
    id ctext not null primary key,
    node ctext not null,
    title ctext not null,
    day ctext not null,
    link ctext not null,
    entered_by ctext not null,
    at bigint not null,
    due_at bigint not null,
    state ctext not null,
    decided_by ctext,
    reason ctext not null default ''
);
create index result_node on result (node, state, day);
create index result_entered on result (entered_by);

create table result_person (
    result ctext not null,
    member ctext not null,
    primary key (result, member)
);
create index result_person_member on result_person (member);
