create table evaluation (
    id ctext not null primary key,
    node ctext not null references node (id),
    year bigint not null,
    on_paper bigint not null,
    stage ctext not null,
    at bigint not null,
    review_ends_at bigint,
    -- The branch ended before the grades were released.
    abandoned bigint not null default 0,
    version bigint not null default 0,
    unique (node, year)
);
create index evaluation_due on evaluation (review_ends_at) where stage = 'Review';
create index evaluation_abandoned on evaluation (id) where abandoned = 1;

-- The key keeps a mobile member from being graded by two branches for the same year.
create table evaluation_grade (
    member ctext not null,
    year bigint not null,
    evaluation ctext not null,
    place bigint not null,
    grade ctext,
    reason ctext,
    dispute ctext,
    disputed_at bigint,
    answered_at bigint,
    primary key (member, year)
);
create index evaluation_grade_place on evaluation_grade (evaluation, place);
