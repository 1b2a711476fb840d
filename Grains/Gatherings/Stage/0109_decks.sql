-- What can be put on stage. drawn counts the pages so far, and is pages once all are there; at is the last progress.
-- shown is the furthest page that the room has seen. fault is the rule by which the file was refused.
create table deck (
    id ctext not null primary key,
    gathering ctext not null,
    owner ctext not null,
    name ctext not null,
    pages bigint not null,
    drawn bigint not null,
    shown bigint not null,
    fault ctext,
    at bigint not null
);
create index deck_gathering on deck (gathering);
create index deck_owner on deck (owner);

-- small and large are media, for phones and for screens. A page of text alone has neither.
create table slide (
    deck ctext not null,
    page bigint not null,
    text ctext not null,
    small ctext,
    large ctext,
    primary key (deck, page)
);
create index slide_small on slide (small);
create index slide_large on slide (large);

-- The link to a video conference, until the gathering ends, and when somebody last followed it.
alter table gathering add column conference ctext;
alter table roster_line add column conference_at bigint;
