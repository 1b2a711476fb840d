-- What an officer corrected or took back, with what stood there before. `subject` is what it is listed under.
create table amendment (
    id ctext not null primary key,
    kind ctext not null,
    subject ctext not null,
    what ctext not null,
    -- The earlier text, and the earlier value where that is a word of the program.
    was ctext not null,
    word ctext not null,
    reason ctext not null,
    -- Who is told: a member, and those who keep the files of a node. `page` is the id that their notice leads to.
    member ctext,
    node ctext,
    page ctext not null,
    actor ctext not null,
    at bigint not null
);
create index amendment_subject on amendment (subject, at);
create index amendment_at on amendment (at);
