-- Questions about an item belong to its text: they are written, reviewed and released with it.
alter table study_item add column quiz ctext not null default '';

-- The questions that are asked now. What was withdrawn has none.
create table quiz_question (
    id ctext not null primary key,
    item ctext not null,
    body ctext not null
);
create index quiz_question_item on quiz_question (item);

-- What a member was asked on a day, five at a time, and what they chose. An answer that was right stays right.
create table quiz_answer (
    member ctext not null,
    day ctext not null,
    nth bigint not null,
    question ctext not null,
    choice bigint,
    correct bigint not null default 0,
    at bigint,
    primary key (member, day, nth)
);
create index quiz_answer_question on quiz_answer (question, choice);
create index quiz_answer_day on quiz_answer (day);

-- When a question that the member got wrong comes back, and how often it was right since.
create table quiz_mistake (
    member ctext not null,
    question ctext not null,
    step bigint not null,
    due ctext not null,
    primary key (member, question)
);

-- Days whose points are still to be given, or to be looked at again after a key was corrected.
create table quiz_due (
    member ctext not null,
    day ctext not null,
    primary key (member, day)
);

insert into point_rule (id, version, points, daily_cap, per_source, from_date, to_date, zh, en) values
    ('quiz', 1, 1, 2, null, '2020-01-01', null, '答题', 'Quiz');
