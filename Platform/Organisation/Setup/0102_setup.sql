-- One row, from the first step of a set-up in the browser. `founder` is the first secretary, who held the link.
create table setup (
    id bigint not null primary key,
    node ctext not null references node (id),
    ended_at bigint,
    founder ctext
);

-- The SHA-256 of each set-up link that works.
create table setup_link (
    id ctext not null primary key
);
