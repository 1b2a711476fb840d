-- The day on which a probation ended, where that was before Hub.
alter table member add column confirmed_on ctext;

-- A time before Hub in which somebody stood on this node's roster. since is 0 where nobody knows it.
-- next_at is when they came to their next branch. Between until and next_at they were on no roster here.
create table past_stay (
    id ctext not null primary key,
    member ctext not null,
    node ctext not null,
    since bigint not null,
    until bigint not null,
    next_at bigint not null
);
create index past_stay_member on past_stay (member, until);
create index past_stay_node on past_stay (node);

-- A post that was over when it was entered. It is kept apart from office, from which all rights are read.
create table past_post (
    id ctext not null primary key,
    member ctext not null,
    node ctext not null,
    role ctext not null,
    since bigint not null,
    until bigint not null
);
create index past_post_node on past_post (node, role, until);
create index past_post_member on past_post (member);

-- An officer has confirmed who came to the branch, left it and led it in that year.
create table confirmed_year (
    node ctext not null,
    year bigint not null,
    confirmed_by ctext not null,
    at bigint not null,
    primary key (node, year)
);
