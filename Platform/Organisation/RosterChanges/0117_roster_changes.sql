-- What an officer changed about one person. node is where the person stood, and follows that organisation's successors.
-- parent is the import or the merge that the change came with. other is the record that a merge keeps.
create table roster_change (
    id ctext not null primary key,
    kind ctext not null,
    state ctext not null,
    needs ctext not null,
    member ctext not null,
    other ctext,
    node ctext not null,
    was ctext not null,
    wanted ctext not null,
    reason ctext not null,
    day ctext,
    parent ctext,
    made_by ctext not null,
    at bigint not null,
    changed_at bigint not null,
    -- The command that last wrote it, and the version of the person's standing that it was decided on.
    command ctext,
    version bigint,
    -- The first of two people who have to consent.
    agreed ctext,
    decided_by ctext,
    decided_at bigint,
    undone_by ctext,
    answer ctext
);
create index roster_change_member on roster_change (member, changed_at);
create index roster_change_other on roster_change (other, changed_at) where other is not null;
create index roster_change_node on roster_change (node, at);
create index roster_change_parent on roster_change (parent) where parent is not null;
create index roster_change_command on roster_change (command) where command is not null;
create index roster_change_open on roster_change (node) where state = 'Waiting';
create unique index roster_change_waiting on roster_change (member, kind) where state = 'Waiting';

-- Names the rows that a change or an import has touched, so that undoing it finds them.
create table roster_change_row (
    change ctext not null,
    kind ctext not null,
    key ctext not null,
    primary key (change, kind, key)
);

-- What somebody was before they were taken off the roster.
create table former_member (
    change ctext not null primary key,
    member ctext not null,
    category ctext not null,
    relation ctext not null,
    phone ctext,
    staff_number ctext,
    locked_at bigint
);

-- node is the lowest organisation that holds everything that the import touched.
create table roster_import (
    id ctext not null primary key,
    node ctext not null,
    made_by ctext not null,
    at bigint not null,
    added bigint not null,
    updated bigint not null,
    enterprises bigint not null,
    undone_at bigint
);
create index roster_import_at on roster_import (at);

-- Never in force: it only names the entries that a merge carries over.
insert into point_rule (id, version, points, daily_cap, per_source, from_date, to_date, zh, en) values
    ('merged', 1, 0, null, null, '2020-01-01', '2020-01-01', '从重复的记录并入', 'Carried over from a duplicate record');
