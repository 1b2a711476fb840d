-- Nodes of a cluster whose clock differs from the database's. ahead is in milliseconds, seen_at by the database's clock.
create table wrong_clock (
    node ctext not null primary key,
    ahead bigint not null,
    seen_at bigint not null
);
