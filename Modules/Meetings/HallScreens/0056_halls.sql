-- The secret behind a meeting's check-in codes, and the message pinned to its screens.
create table hall (
    gathering ctext not null primary key,
    secret ctext not null,
    pinned bigint,
    pinned_at bigint
);

-- The id is the hash of the screen's cookie. A screen has a code until it is paired, and a gathering afterwards.
create table hall_screen (
    id ctext not null primary key,
    code ctext unique,
    gathering ctext,
    at bigint not null
);
create index hall_screen_gathering on hall_screen (gathering, at);
