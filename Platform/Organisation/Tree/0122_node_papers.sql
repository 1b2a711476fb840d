-- The document by which a move, merge or dissolution was approved. version is that of the tree which the change made.
create table node_paper (
    node ctext not null references node (id),
    version bigint not null,
    day ctext,
    number ctext not null,
    primary key (node, version)
);
