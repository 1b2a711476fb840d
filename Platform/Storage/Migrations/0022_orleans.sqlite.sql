-- Small states that one grain owns and nobody queries, and the queries by which Orleans reads and writes them.
create table orleansquery (
    querykey text not null primary key,
    querytext text not null
);

create table orleans_state (
    grain ctext not null,
    state ctext not null,
    service ctext not null,
    payload blob,
    version integer not null,
    primary key (grain, state, service)
);
