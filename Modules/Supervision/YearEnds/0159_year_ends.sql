-- What a branch writes in its summary and its plan.
create table year_text (
    node ctext not null,
    year bigint not null,
    paper ctext not null,
    part ctext not null,
    text ctext not null,
    at bigint not null,
    primary key (node, year, paper, part)
);

-- The branch on whose year-end page it was written. Null: in the secretary's file.
alter table debrief_part add column node ctext;

-- 对照检查材料: a text, a file or both. It stays with the branch to which it was handed in.
create table self_review (
    id ctext not null primary key,
    member ctext not null,
    year bigint not null,
    node ctext not null,
    text ctext not null,
    media ctext,
    at bigint not null
);
create unique index self_review_once on self_review (member, year);
create index self_review_node on self_review (node, year);
create index self_review_media on self_review (media);

create table self_review_reminder (
    member ctext not null,
    year bigint not null,
    at bigint not null,
    primary key (member, year)
);

-- A line of a 整改清单. member is the person in charge since assigned_at.
create table rectification (
    id ctext not null primary key,
    node ctext not null,
    year bigint not null,
    problem ctext not null,
    measure ctext not null,
    member ctext not null,
    due ctext not null,
    state ctext not null,
    result ctext not null,
    done_on ctext,
    at bigint not null,
    assigned_at bigint not null,
    version bigint not null
);
create index rectification_node on rectification (node, year);
create index rectification_member on rectification (member, state);

-- "Paid until" as it was entered, where that month lies before all of the member's months in Hub.
alter table dues_account add column paid_before ctext;
