-- Where an item stood until the node gave it back, so that every web node forgets that node's shelves.
create table study_place_left (
    item ctext not null,
    node ctext not null,
    primary key (item, node)
);

-- A base that was removed stays for the earlier classes and visits that name it.
alter table training_base add column removed_at bigint;
