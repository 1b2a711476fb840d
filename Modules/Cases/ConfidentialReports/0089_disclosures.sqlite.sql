-- Without row ids, rows stand in the order of their random keys instead of the order in which they came.

-- waiting: something in it is for the next full hour. arrived: its desk can see it. The statistic needs the quarter; the day is in the seal.
create table disclosure (
    id ctext not null primary key, desk ctext not null, quarter ctext not null, arrived bigint not null, waiting bigint not null, unread bigint not null,
    due ctext, destroy_on ctext, receipt_seal bytea not null, file bytea not null
) without rowid;

-- The key of a report, wrapped for a reader of its desk or of the desk above. home: the reader's branch when that was last checked.
create table disclosure_key (
    disclosure ctext not null, member ctext not null, node ctext not null, home ctext not null, wrapped bytea not null, primary key (disclosure, member)
) without rowid;

create table disclosure_picture (id ctext not null primary key, disclosure ctext not null, waiting bigint not null, seal bytea not null) without rowid;
